import * as fs from "node:fs";
import type { Served } from "@naru/harness/http-process";
import { monitoringFolder } from "./dashboard-queries.ts";

export const shippedRules = `${monitoringFolder}/broker-rules.yml`;

/**
 * Writes the alert rules with `for` durations of up to a minute cut to 1 s. Alerts that a busy
 * machine could trigger have longer durations, which are unchanged.
 */
export function writeRules(folder: string, freeDiskThreshold: number): string {
  const rules = fs.readFileSync(shippedRules, "utf8").replaceAll(/for: (1m|30s)/g, "for: 1s");
  fs.writeFileSync(`${folder}/rules.yml`, rules.replace("< 0.15", `< ${freeDiskThreshold}`));
  return `${folder}/rules.yml`;
}

/** Returns the result of a PromQL expression. */
export async function query({ url }: Served, expression: string): Promise<unknown[]> {
  const response = await fetch(`${url}/api/v1/query?query=${encodeURIComponent(expression)}`);
  return ((await response.json()) as { data: { result: unknown[] } }).data.result;
}
