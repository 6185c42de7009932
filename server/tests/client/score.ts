// Score the bloc-year's folder $FOLDER on $SERVER, by the routes without a version.

import { readFileSync } from "node:fs";
import createClient from "openapi-fetch";
import type { paths } from "./unversioned.js";

const text = (name: string) => readFileSync(`${process.env.FOLDER}/${name}`, "utf8");
const server = createClient<paths>({ baseUrl: process.env.SERVER });
const { data, error } = await server.POST("/score", {
  body: {
    covenant: text("covenant.yaml"),
    registrations: text("registrations.yaml"),
    reports: text("reports.csv"),
  },
});
if (error) throw new Error(error.map((found) => `${found.file}:${found.line}: ${found.message.en}`).join("\n"));
for (const unit of data.units) console.log(unit.rank, unit.unit, unit.total);
