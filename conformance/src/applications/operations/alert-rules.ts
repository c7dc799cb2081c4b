import * as fs from "node:fs";
import type { HttpProcess } from "@naru/harness/http-process";
import { output } from "@naru/harness/processes";
import type { OutageHealth } from "@naru/monitor";
import { monitoringDirectory } from "./dashboard-queries.ts";

export const shippedRules = `${monitoringDirectory}/broker-rules.yml`;

/**
 * Writes the alert rules with `for` durations of up to a minute cut to 1 s. Alerts that a busy
 * machine could trigger have longer durations, which are unchanged.
 */
export function writeRules(directory: string, freeDiskThreshold: number): string {
  const rules = fs.readFileSync(shippedRules, "utf8").replaceAll(/for: (1m|30s)/g, "for: 1s");
  fs.writeFileSync(`${directory}/rules.yml`, rules.replace("< 0.15", `< ${freeDiskThreshold}`));
  return `${directory}/rules.yml`;
}

/** Returns the result of a PromQL expression. */
export async function query({ url }: HttpProcess, expression: string): Promise<unknown[]> {
  const response = await fetch(`${url}/api/v1/query?query=${encodeURIComponent(expression)}`);
  return ((await response.json()) as { data: { result: unknown[] } }).data.result;
}

const outageAlerts: Record<OutageHealth, string> = {
  losing: "KafkaGroupBehind",
  down: "KafkaGroupDown",
  stalled: "KafkaGroupStalled",
  unknown: "KafkaGroupCannotConsume",
  behind: "KafkaGroupBehind",
};

/** Checks with promtool that the lag rules fire exactly while the monitor reports an outage. */
export async function testOutageRules(directory: string): Promise<void> {
  const expr = 'count by (alertname) (ALERTS{group="g", alertstate="firing"})';
  const tests = Object.entries(outageAlerts).map(([health, name]) => ({
    interval: "1m",
    input_series: [
      { series: `naru_group_outage{group="g", health="${health}"}`, values: "_ 1 stale" },
    ],
    promql_expr_test: [
      { expr, eval_time: "1m", exp_samples: [{ labels: `{alertname="${name}"}`, value: 1 }] },
      { expr, eval_time: "2m", exp_samples: [] },
    ],
  }));

  const file = `${directory}/outage-rules-test.yml`;
  fs.writeFileSync(
    file,
    JSON.stringify({ rule_files: [`${monitoringDirectory}/prometheus-rules.yml`], tests }),
  );
  await output("promtool", ["test", "rules", file]);
}
