"""The draws of one random covenant. Numbers are few and round, so that ties, limits and thresholds are met often."""

from __future__ import annotations

from random import Random

# Each covenant uses only some of these, so that those few meet each other often and the covenant stays small.
FEATURES = {
    "one_criterion": 0.15,
    "nesting": 0.55,
    "bloc_figures": 0.45,
    "juries": 0.25,
    "groups": 0.3,
    "limits": 0.5,
    "exemptions": 0.65,
    "gaps": 0.45,
    "copies": 0.35,
    "slots": 0.3,
    "indicators": 0.3,
    "headings": 0.25,
    "periods": 0.2,
    "dates": 0.25,
    "posts": 0.15,
    "mergers": 0.2,
    "tasks": 0.08,
    "stages": 0.1,
    "blocs": 0.1,
    "stated": 0.15,
    "ties": 0.3,
}


class Dice(Random):
    def __init__(self, seed):
        super().__init__(seed)
        self.features = {feature for feature, share in FEATURES.items() if self.chance(share)}
        # In a whole covenant, a key deep inside a source or a group seldom reaches the total.
        if self.chance(0.25):
            self.features &= {"bloc_figures", "juries", "indicators", "slots"}
            self.features |= {"one_criterion", "one_figure", "nesting"}
        elif self.chance(0.1):
            self.features &= {"dates", "slots", "limits"}
            self.features |= {"one_criterion", "groups", "gaps"}

    def chance(self, share):
        return self.random() < share

    def uses(self, feature, share=1):
        return feature in self.features and self.chance(share)

    def of(self, *choices):
        return self.choice(choices)

    def number(self, low, high, step=0.25):
        """Return a number on a grid, whole where it can be."""
        steps = int(round((high - low) / step, 6))
        value = round(float(low) + step * self.randint(0, steps), 4)
        return int(value) if value == int(value) else value

    def some(self, share, **keys):
        """Return each key with the given chance."""
        return {key: value for key, value in keys.items() if self.chance(share)}

    def treatment(self):
        return self.of("pending", "pending", "zero", "zero", "zero", "not_classified")
