// Answers each line of JSON, a bloc, with its totals in hundredths and the processor time that they took.
import { createInterface } from "node:readline";
import Engine from "publicodes";

for await (const line of createInterface({ input: process.stdin })) {
  const { rules, figures, half } = JSON.parse(line);
  const start = process.cpuUsage();
  const engine = new Engine(rules);
  const totals = {};
  for (const [unit, situation] of Object.entries(figures)) {
    const total = engine.setSituation(situation).evaluate("total").nodeValue;
    totals[unit] = Math.floor(total * 100 + half);
  }
  const { user, system } = process.cpuUsage(start);
  console.log(JSON.stringify({ seconds: (user + system) / 1e6, totals }));
}
