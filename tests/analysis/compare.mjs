// Compares other software with the cases.json of `covenant-rules golden`: node compare.mjs
// ours.mjs is the software under test. Its `total` takes a unit's figures and returns the points as text.
import { readFileSync } from "node:fs";
import { total } from "./ours.mjs";

const { cases } = JSON.parse(readFileSync("cases.json", "utf8"));
let wrong = 0;
for (const { about, evidence, units } of cases) {
  for (const { unit, total: exact } of units) {
    const found = total(evidence[unit], unit);
    if (found !== exact) {
      wrong += 1;
      console.log(`${found}, not ${exact}: ${about[unit].en}`);
    }
  }
}
console.log(`${cases.length} cases, ${wrong} wrong totals`);
process.exitCode = wrong ? 1 : 0;
