// Score rows over HTTP: node score.mjs http://127.0.0.1:8000
const server = process.argv[2];

const onTime = {
  id: "1.1",
  title: "Files on time",
  points: 100,
  rule: "core.achievement",
  with: { target: 90 },
  from: { actual: "on_time" },
};
const covenant = {
  covenant: "communes",
  edition: "2026",
  title: "Covenant of 2026",
  rounding: { decimals: 2, mode: "half_up", at: "total" },
  ranking: { method: "competition", precision: "rounded", ties: "shared" },
  when_missing: "pending",
  // With 15 decimals, a measure takes any computed rate.
  measures: { on_time: { title: "On time", unit: "percent", low: 0, high: 100, decimals: 15 } },
  contents: [{ id: "1", title: "Tasks", points: 100, criteria: [onTime] }],
};
const classes = [
  { id: "good", title: "Good", points: ">= 95" },
  { id: "fair", title: "Fair", points: "< 95" },
];
const awards = { covenant: "communes", compare: "rounded", classes };
const rows = [
  { unit: "an-binh", on_time: (100 * 16) / 19 },
  { unit: "hoa-loi", on_time: 92 },
];

const response = await fetch(`${server}/api/v1/score`, {
  method: "POST",
  headers: { "Content-Type": "application/json" },
  body: JSON.stringify({ covenant_object: covenant, awards_object: awards, rows }),
});
if (!response.ok) {
  throw new Error(await response.text());
}
const { units, warnings } = await response.json();
for (const { code, message } of warnings) {
  console.warn(`${code}: ${message.en}`);
}
for (const { rank, unit, total, class_id } of units) {
  const points = total.value ? Number(total.value.decimal) : "pending";
  console.log(`${rank} ${unit} ${points} ${class_id}`);
}
