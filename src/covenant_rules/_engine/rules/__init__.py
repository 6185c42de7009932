"""Rules are typed functions from evidence to points; sectors of them come from installed plugins.

Start at `core.py`, the rules that come with the library. A plugin's rules take this way:

1. Its author declares them on the `Sector` of `sector.py`, beside measures and the ready definitions of `ready.py`.
2. `loading.py` finds and imports the plugin. `rule.py` traces and proves each rule.
3. `published.py` checks that nothing released has changed, by what `meanings.py` keeps of its `definitions.py`.
4. `registry.py` looks rules up by id, and `editions.py` says which edition a name means.
5. `indicators.py` builds the lines of an indicator from the *common settings* that all take, such as `target`.

A rule may read a number from outside, so each load owns its rules: `sector_copies.py` gives it a copy of each sector,
`lazy.py` reads the rules of that copy, and `surroundings.py` tells whether a function must be traced again for it.

Ready definitions are plain data in the shape of the files, with a *placeholder* such as `"$target"` for a setting.
A definition's name tells its kind: `police.clearance@1` is an edition of a rule, `police.offences` a measure,
`profile: ID` a profile, `use: ID` a ready definition, and `indicator: ID` its indicator.
"""
