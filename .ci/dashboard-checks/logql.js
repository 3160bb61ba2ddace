// Parses each LogQL query of the dashboards by Grafana's grammar. It prints one line for each file, and exits with 1 on a syntax error.
import { readFileSync } from "node:fs";
import { parser } from "@grafana/lezer-logql";

/** Yields the queries of panels, annotations and all else that names Loki as its data source. */
function* queries(json) {
  if (json === null || typeof json !== "object") return;
  if (json.datasource?.type === "loki" && json.expr !== undefined) yield json.expr;
  for (const value of Object.values(json)) yield* queries(value);
}

function firstError(query) {
  const cursor = parser.parse(query).cursor();
  while (cursor.next()) if (cursor.type.isError) return `a syntax error at character ${cursor.from + 1} of ${query}`;
  return null;
}

for (const file of process.argv.slice(2)) {
  // Grafana fills these variables in before Loki sees the query. All others stand in strings.
  const all = [...queries(JSON.parse(readFileSync(file, "utf8")))].map((query) => query.replace(/\$__(interval|range|auto)\b/g, "1m"));
  const errors = all.length === 0 ? ["no LogQL query"] : all.map(firstError).filter(Boolean);
  console.log(`${file} has ${errors.join("; ") || `${all.length} valid LogQL queries`}`);
  if (errors.length > 0) process.exitCode = 1;
}
