// Show a form, score it and show its account: see docs/json-and-http.md
import createClient from "openapi-fetch";
import type { components, paths } from "./api.js";

// The paths begin with /api/v1, so the base is only the server.
const server = createClient<paths>({ baseUrl: process.argv[2] });

// An error is a list of diagnostics, or an object with `detail`.
type Refusal = components["schemas"]["Diagnostic"][] | { detail: string };
function refused(error: Refusal): never {
  if (!Array.isArray(error)) throw new Error(error.detail);
  throw new Error(error.map((one) => `${one.path}: ${one.message.en}; ${one.help.en}`).join("\n"));
}

const criteria = [
  {
    id: "1.1", title: "Files on time", points: 60, rule: "core.achievement",
    with: { target: 90 }, from: { actual: "on_time" },
  },
  {
    id: "1.2", title: "Plan", points: 30, rule: "core.levels",
    with: { levels: { late: 10, timely: 30 } }, from: { level: "plan" },
  },
  { id: "1.3", title: "Meetings", points: 10, graded: 0.5, documents: "Minutes" },
];
const covenant = {
  covenant: "communes", edition: "2026", title: "Covenant of 2026",
  rounding: { decimals: 2, mode: "half_up", at: "total" },
  ranking: { method: "competition", precision: "rounded", ties: "shared" },
  when_missing: "pending",
  measures: {
    on_time: { title: "On time", unit: "percent", low: 0, high: 100, decimals: 2 },
    plan: { title: "The plan was", unit: "level", names: ["late", "timely"] },
  },
  contents: [{ id: "1", title: "Tasks", points: 100, criteria }],
};
const unit = "an-binh";

// 1. Print the form, and take what was typed for its fields, and nothing else.
const typed: Record<string, string> = { on_time: "81", plan: "timely", "1.3": "7,5" };
const form = await server.POST("/api/v1/questions", {
  body: { covenant_object: covenant, unit, language: "en" },
});
if (form.error) refused(form.error);
const figures: Record<string, string | null> = { unit };
for (const { id, title, how, field } of form.data.rows) {
  console.log(field ? `  ${title}: ____` : `${id} ${title}`);
  if (how) console.log(`    ${how}`);
  if (field) figures[field.key] = typed[field.key] ?? null;
}

// 2. Score it.
const year = { covenant_object: covenant, rows: [figures] };
const scored = await server.POST("/api/v1/score", { body: year });
if (scored.error) refused(scored.error);
console.log("Total:", scored.data.units[0].total.value?.decimal ?? "pending");

// 3. Show the account.
const account = await server.POST("/api/v1/explain", {
  body: { ...year, unit, language: "en" },
});
if (account.error) refused(account.error);
for (const { depth, title, points, sentences } of account.data.rows ?? []) {
  console.log(`${"  ".repeat(depth)}${title}: ${points}`);
  for (const sentence of sentences) console.log(`${"  ".repeat(depth + 1)}${sentence}`);
}
