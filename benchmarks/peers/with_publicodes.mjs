// Answers each line of JSON, a bloc, with its totals in hundredths and the processor time that they took.
// A bloc has its `rules` and `figures`, or the `folder` from which they are read as YAML and CSV.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { load } from "js-yaml";
import Engine from "publicodes";

function readFolder(folder) {
  const rules = load(readFileSync(join(folder, "rules.yaml"), "utf-8"));
  const figures = {};
  const [, ...rows] = readFileSync(join(folder, "figures.csv"), "utf-8").trim().split("\n");
  for (const row of rows) {
    const [unit, measure, value] = row.split(",");
    figures[unit] ??= {};
    figures[unit][measure] = Number(value);
  }
  return { rules, figures };
}

for await (const line of createInterface({ input: process.stdin })) {
  const bloc = JSON.parse(line);
  const start = process.cpuUsage();
  const { rules, figures } = bloc.folder ? readFolder(bloc.folder) : bloc;
  const engine = new Engine(rules);
  const totals = {};
  for (const [unit, situation] of Object.entries(figures)) {
    const total = engine.setSituation(situation).evaluate("total").nodeValue;
    totals[unit] = Math.floor(total * 100 + bloc.half);
  }
  const { user, system } = process.cpuUsage(start);
  console.log(JSON.stringify({ seconds: (user + system) / 1e6, totals }));
}
