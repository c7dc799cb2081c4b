import assert from "node:assert/strict";
import * as fs from "node:fs";
import { Kafka } from "@naru/client";
import { naruCommand, startNaru } from "@naru/harness/brokers/naru";
import type { Served } from "@naru/harness/http-process";
import { freePort } from "@naru/harness/ports";
import { command } from "@naru/harness/prerequisites";
import { output, run, RunningProcess } from "@naru/harness/processes";
import { until } from "@naru/harness/waiting";
import { silentLogger } from "@naru/runtime";
import type { Suite } from "../../runner/suite.ts";
import { brokerDashboardQueries, monitoringFolder } from "./dashboard-queries.ts";
import { servePrometheus, WAIT_MS } from "./metrics-backends.ts";

const shippedRules = `${monitoringFolder}/broker-rules.yml`;
/** Strimzi's names that break Prometheus's naming conventions. */
const unconventionalNames = [
  "kafka_log_logcleanermanager_time_since_last_run_ms",
  "kafka_server_replicafetchermanager_failedpartitionscount",
  "kafka_server_replicafetchermanager_maxlag",
];

export const brokerAlerts: Suite = {
  name: "broker-alerts",
  about: "Prometheus scrapes three brokers and a controller: the dashboard and the alert rules",
  targets: ["naru"],
  needs: [command("prometheus"), command("promtool")],
  limitMs: 500_000,
  checkLimitMs: 200_000,
  async run({ check, folder }) {
    const [controllerPort, ...ports] = await Promise.all(Array.from({ length: 5 }, freePort));
    await using running = new AsyncDisposableStack();
    const flags = [
      `--port=${controllerPort}`,
      `--metrics-port=${ports[0]}`,
      `--data-dir=${folder}/100`,
    ];
    const controller = new RunningProcess(naruCommand, ["start", "--role=controller", ...flags]);
    running.defer(() => controller.signal("SIGKILL"));
    const start = async (id: number) =>
      running.use(
        await startNaru({
          folder: `${folder}/${id}`,
          settings: {
            "node.id": String(id),
            "process.roles": "broker",
            "controller.quorum.bootstrap.servers": `127.0.0.1:${controllerPort}`,
            "naru.metrics.port": String(ports[id]),
          },
        }),
      );
    const [first, , third] = await Promise.all([start(1), start(2), start(3)]);
    const targets = ports.map((port) => `127.0.0.1:${port}`);
    await using prometheus = await servePrometheus(folder, {
      global: { scrape_interval: "1s", evaluation_interval: "1s" },
      rule_files: [writeRules(folder, 0)],
      scrape_configs: [{ job_name: "naru", static_configs: [{ targets }] }],
    });
    await produce(first.bootstrap);

    await check("promtool accepts the rules and parses the metrics", () =>
      checkWithPromtool(targets),
    );
    await check("every panel of the dashboard has data, and no alert fires", async () => {
      const queries = brokerDashboardQueries({ job: "naru", __rate_interval: "1m" });
      // Quantiles disappear a minute after the last write.
      for (const each of ["sum(up) == 4", ...queries])
        await until(
          each,
          WAIT_MS,
          async () => (await query(prometheus, `last_over_time((${each})[5m:1s])`))[0],
        );
      await untilFiring(prometheus, []);
    });
    await check("alerts fire for a killed broker, and clear after its restart", async () => {
      await third.kill();
      await untilFiring(prometheus, [
        "NaruBrokerFenced",
        "NaruNodeDown",
        "NaruUnderReplicatedPartitions",
      ]);
      await start(3);
      await untilFiring(prometheus, []);
    });
    await check("the disk alert fires below its threshold, and clears above it", async () => {
      for (const threshold of [1, 0]) {
        writeRules(folder, threshold);
        prometheus.process.signal("SIGHUP");
        await untilFiring(prometheus, threshold === 1 ? ["NaruDiskSpaceLow"] : []);
      }
    });
    controller.signal("SIGKILL");
    await check("a lost controller fires alerts", () => checkControllerOutage(prometheus));
  },
};

async function checkControllerOutage(prometheus: Served): Promise<void> {
  const alerts = ["NaruControllerUnreachable", "NaruNoActiveController", "NaruNodeDown"];
  await untilFiring(prometheus, alerts);
  assert.equal((await query(prometheus, "naru_ready == 1")).length, 3);
}

/** Shortens the one-minute delays. The alerts that a busy machine could cause have longer ones. */
function writeRules(folder: string, freeDiskThreshold: number): string {
  const rules = fs.readFileSync(shippedRules, "utf8").replaceAll("for: 1m", "for: 1s");
  fs.writeFileSync(`${folder}/rules.yml`, rules.replace("< 0.15", `< ${freeDiskThreshold}`));
  return `${folder}/rules.yml`;
}

async function produce(bootstrapServers: string): Promise<void> {
  await using kafka = new Kafka({ bootstrapServers, logger: silentLogger });
  const topic = { name: "orders", numPartitions: 3, replicationFactor: 3 };
  await kafka.admin().createTopic(topic);
  await assert.rejects(kafka.admin().createTopic(topic));
  await kafka.producer().send({ topic: "orders", value: "order" });
}

async function checkWithPromtool(targets: readonly string[]): Promise<void> {
  await output("promtool", ["check", "rules", shippedRules]);
  for (const [at, target] of targets.entries()) {
    const input = await (await fetch(`http://${target}/metrics`)).text();
    const { stderr } = await run("promtool", ["check", "metrics"], { input });
    assert.deepEqual(stderr.match(/^\S+/gm) ?? [], at === 0 ? [] : unconventionalNames, stderr);
  }
}

async function query({ url }: Served, expression: string): Promise<unknown[]> {
  const response = await fetch(`${url}/api/v1/query?query=${encodeURIComponent(expression)}`);
  return ((await response.json()) as { data: { result: unknown[] } }).data.result;
}

async function untilFiring({ url }: Served, expected: readonly string[]): Promise<void> {
  await until(`the alerts [${expected.join()}]`, WAIT_MS, async () => {
    const { data } = (await (await fetch(`${url}/api/v1/alerts`)).json()) as {
      data: { alerts: { state: string; labels: { alertname: string } }[] };
    };
    const firing = data.alerts.filter(({ state }) => state === "firing");
    assert.deepEqual(new Set(firing.map(({ labels }) => labels.alertname)), new Set(expected));
    return true;
  });
}
