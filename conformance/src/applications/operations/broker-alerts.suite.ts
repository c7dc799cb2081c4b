import assert from "node:assert/strict";
import * as fs from "node:fs";
import { Kafka } from "@naru/client";
import { MixedNodes } from "@naru/harness/brokers/mixed-nodes";
import { naruCommand, startNaru } from "@naru/harness/brokers/naru";
import type { HttpProcess } from "@naru/harness/http-process";
import { freePort } from "@naru/harness/ports";
import { apacheKafka, command } from "@naru/harness/prerequisites";
import { output, run, RunningProcess } from "@naru/harness/processes";
import { until } from "@naru/harness/waiting";
import { silentLogger } from "@naru/runtime";
import type { Suite, SuiteContext } from "../../runner/suite.ts";
import { query, shippedRules, writeRules } from "./alert-rules.ts";
import { brokerDashboardQueries } from "./dashboard-queries.ts";
import { servePrometheus, WAIT_MS } from "./metrics-backends.ts";
import { checkQuorumMaintenance, QUORUM_QUERY } from "./quorum-maintenance.ts";

const SINGLE = "naru-single";
const QUORUM = "naru-quorum";
/** Strimzi's names that break Prometheus's naming conventions. */
const unconventionalNames = [
  "kafka_log_logcleanermanager_time_since_last_run_ms",
  "kafka_server_replicafetchermanager_failedpartitionscount",
  "kafka_server_replicafetchermanager_maxlag",
];

export const brokerAlerts: Suite = {
  name: "broker-alerts",
  about:
    "the dashboard and the alert rules, for a single node, Naru's controller and a Kafka quorum",
  targets: ["naru"],
  needs: [apacheKafka, command("prometheus"), command("promtool")],
  // Its commands must observe a hung controller in the 30 s before the restart.
  runsAlone: true,
  limitMs: 1_500_000,
  checkLimitMs: 400_000,
  async run(context) {
    await checkBrokerAlerts(context);
    await checkQuorumMaintenance(context);
  },
};

async function checkBrokerAlerts({ check, directory }: SuiteContext): Promise<void> {
  const [controllerPort, ...ports] = await Promise.all(Array.from({ length: 5 }, freePort));
  await using stack = new AsyncDisposableStack();
  const others = await startOtherLayouts(stack, directory);
  const flags = [
    `--port=${controllerPort}`,
    `--metrics-port=${ports[0]}`,
    `--data-dir=${directory}/100`,
  ];
  const controller = new RunningProcess(naruCommand, ["start", "--role=controller", ...flags]);
  stack.defer(() => controller.signal("SIGKILL"));
  const start = async (id: number) =>
    stack.use(
      await startNaru({
        directory: `${directory}/${id}`,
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
  await using prometheus = await servePrometheus(directory, {
    global: { scrape_interval: "1s", evaluation_interval: "1s" },
    rule_files: [writeRules(directory, 0)],
    scrape_configs: Object.entries({ naru: targets, ...others.targets }).map(
      ([job, jobTargets]) => ({
        job_name: job,
        static_configs: [{ targets: jobTargets }],
      }),
    ),
  });
  await produce(first.bootstrap, 3);
  await produce(others.single.bootstrap, 1);
  await produce(others.quorum.bootstrap, 2);

  await check("promtool accepts the rules and parses the metrics", () =>
    checkWithPromtool(targets),
  );
  await check("every panel of the dashboard has data, and no alert fires", async () => {
    for (const [job, nodeCount] of [
      ["naru", 4],
      [SINGLE, 1],
      [QUORUM, 2],
    ] as const)
      await checkHealthy(prometheus, job, nodeCount);
  });
  await check("alerts fire for a killed broker, and clear after its restart", async () => {
    await Promise.all([third.kill(), others.quorum.end(2, "SIGKILL")]);
    const alerts = ["NaruBrokerFenced", "NaruNodeDown", "NaruUnderReplicatedPartitions"];
    await untilFiring(prometheus, alerts);
    await untilFiring(prometheus, [...alerts, "NaruOfflinePartitions"], QUORUM);
    await Promise.all([start(3), others.quorum.start(2)]);
    for (const job of ["naru", QUORUM]) await untilFiring(prometheus, [], job);
  });
  await check("the disk alert fires before the reserve rejects writes, and clears", () =>
    checkDiskAlert(prometheus, directory, others.single.bootstrap),
  );
  await check("a lost controller, and a quorum without a majority, fire alerts", async () => {
    controller.signal("SIGKILL");
    await checkControllerOutage(prometheus, others.quorum);
  });
}

/** Starts a single node, and two brokers under Apache Kafka controllers that are not scraped. */
async function startOtherLayouts(stack: AsyncDisposableStack, directory: string) {
  const quorum = stack.use(await MixedNodes.create({ controllers: 2, brokers: 2 }));
  const ports = await Promise.all(Array.from({ length: 3 }, freePort));
  const { bavail, bsize } = fs.statfsSync(directory);
  const reserve = { "naru.disk.reserve.bytes": String((bavail * bsize) / 2) };
  const single = stack.use(
    await startNaru({
      directory: `${directory}/single`,
      settings: { ...reserve, "naru.metrics.port": String(ports[0]) },
    }),
  );
  for (const id of quorum.brokerIds)
    quorum.configure(id, { set: { "naru.metrics.port": ports[id]! } });
  await Promise.all(quorum.brokerIds.map((id) => quorum.start(id, "naru")));
  await quorum.admin.createTopic({ name: "unreplicated", replicasAssignments: [[2]] });
  const [singleNodeTarget, ...quorumTargets] = ports.map((port) => `127.0.0.1:${port}`);
  return { single, quorum, targets: { [SINGLE]: [singleNodeTarget], [QUORUM]: quorumTargets } };
}

async function checkHealthy(
  prometheus: HttpProcess,
  job: string,
  nodeCount: number,
): Promise<void> {
  const queries = brokerDashboardQueries({ job, __rate_interval: "1m" }).filter(
    (each) => !QUORUM_QUERY.test(each),
  );
  const activeControllers = queries.find((each) => each.includes("activecontrollercount"));
  const counts = [`sum(up{job="${job}"}) == ${nodeCount}`, `(${activeControllers}) == 1`];
  if (job === QUORUM) counts.push(`sum(naru_quorum_voter_in_sync{job="${job}"}) == 4`);
  // Quantiles disappear a minute after the last write.
  for (const each of [...counts, ...queries])
    await until(
      each,
      WAIT_MS,
      async () => (await query(prometheus, `last_over_time((${each})[5m:1s])`))[0],
    );
  await untilFiring(prometheus, [], job);
}

/** The single node reserves half of the free space, so it alone crosses the first threshold. */
async function checkDiskAlert(
  prometheus: HttpProcess,
  directory: string,
  single: string,
): Promise<void> {
  const setThreshold = (fraction: number): void => {
    writeRules(directory, fraction);
    prometheus.process.signal("SIGHUP");
  };

  const { bavail, blocks } = fs.statfsSync(directory);
  setThreshold((0.75 * bavail) / blocks);
  await untilFiring(prometheus, ["NaruDiskSpaceLow"], SINGLE);
  await using kafka = new Kafka({ bootstrapServers: single, logger: silentLogger });
  await kafka.producer().send({ topic: "orders", value: "accepted" });

  for (const threshold of [1, 0]) {
    setThreshold(threshold);
    await untilFiring(prometheus, threshold === 1 ? ["NaruDiskSpaceLow"] : []);
  }
}

async function checkControllerOutage(prometheus: HttpProcess, quorum: MixedNodes): Promise<void> {
  const { leaderId } = await quorum.admin.describeMetadataQuorum();
  await quorum.end(
    quorum.controllerIds.find((id) => id !== leaderId)!,
    "SIGKILL",
  );
  const alerts = ["NaruControllerUnreachable", "NaruNoActiveController"];
  await untilFiring(prometheus, [...alerts, "NaruNodeDown"]);
  await untilFiring(prometheus, alerts, QUORUM);
  assert.equal((await query(prometheus, 'naru_ready{job="naru"} == 1')).length, 3);
}

async function produce(bootstrapServers: string, replicationFactor: number): Promise<void> {
  await using kafka = new Kafka({ bootstrapServers, logger: silentLogger });
  const topic = { name: "orders", numPartitions: 3, replicationFactor };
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

async function untilFiring(
  { url }: HttpProcess,
  expected: readonly string[],
  job = "naru",
): Promise<void> {
  await until(`the alerts [${expected.join()}] of ${job}`, WAIT_MS, async () => {
    const { data } = (await (await fetch(`${url}/api/v1/alerts`)).json()) as {
      data: { alerts: { state: string; labels: { alertname: string; job: string } }[] };
    };
    const firing = data.alerts.filter(
      ({ state, labels }) => state === "firing" && labels.job === job,
    );
    assert.deepEqual(new Set(firing.map(({ labels }) => labels.alertname)), new Set(expected));
    return true;
  });
}
