import assert from "node:assert/strict";
import { once } from "node:events";
import * as fs from "node:fs";
import { createServer } from "node:http";
import * as path from "node:path";
import { text } from "node:stream/consumers";
import { Kafka } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import { naruCommand } from "@naru/harness/brokers/naru";
import { serve } from "@naru/harness/http-process";
import { freePort } from "@naru/harness/ports";
import { command } from "@naru/harness/prerequisites";
import { output, run } from "@naru/harness/processes";
import { until } from "@naru/harness/waiting";
import { openTelemetryProto } from "../../runner/toolchains.ts";
import { testOutageRules } from "./alert-rules.ts";
import { dashboardQueries, monitoringDirectory } from "./dashboard-queries.ts";
import {
  readOtlp,
  startAlertmanager,
  startPrometheus,
  startStatsdExporter,
  WAIT_MS,
} from "./metrics-backends.ts";
import { LagFixture } from "../../../../packages/monitor/test/lag-fixture.ts";
import { bothTargets, type Suite, type SuiteContext } from "../../runner/suite.ts";

const TOKEN = "a-token-of-some-length";
/** A group id that contains the special characters of every export format. */
const ODD_GROUP = 'a "b"\\\n|#,한글';

/** An HTTP server that records the first request body posted to each path. */
interface Inbox extends AsyncDisposable {
  readonly url: string;
  waitForPost(path: string): Promise<string>;
}

export const monitorExporters: Suite = {
  name: "monitor-exporters",
  about:
    "naru monitor, read by Prometheus, Alertmanager, OpenTelemetry and (with --all) statsd_exporter",
  targets: bothTargets,
  needs: [command("prometheus"), command("prometheus-alertmanager"), openTelemetryProto.need],
  limitMs: 700_000,
  checkLimitMs: 600_000,
  async run(context) {
    const { target, check, directory, isLong } = context;
    await using broker = await target.start();
    await loseRecords(broker.bootstrap);
    await using inbox = await openInbox();
    const udpPort = await freePort();
    fs.writeFileSync(`${directory}/token`, `${TOKEN}\n`);
    fs.writeFileSync(`${directory}/alerts`, `# On call\nwebhook:${inbox.url}/ours\n`);
    const flags = {
      "bootstrap-server": broker.bootstrap,
      interval: "500ms",
      "cluster-name": "prod",
      history: `${directory}/history`,
      "token-file": `${directory}/token`,
      alert: `@${directory}/alerts`,
      "public-url": "http://lag.example",
      otlp: inbox.url,
      datadog: `127.0.0.1:${udpPort}`,
    };
    const args = [
      "monitor",
      ...Object.entries(flags).map(([name, value]) => `--${name}=${value}`),
      "--listen",
    ];
    await using monitor = await serve(naruCommand, args, "/burrow/admin/ready");
    await Promise.all([checkPrometheus(context, monitor.url), checkAlerts(context, inbox)]);
    await check("the OTLP export decodes with OpenTelemetry's definitions", async () => {
      assert.match(
        await readOtlp(await inbox.waitForPost("/v1/metrics")),
        /^kafka.consumer_group.lag group=orders topic=orders partition=0 8$/m,
      );
    });
    if (isLong)
      await check("statsd_exporter parses the DogStatsD export", () => checkStatsd(udpPort));
    await check("without a broker /metrics has naru_up 0 and no lag", async () => {
      await broker.kill();
      await until(
        "the monitor is not ready",
        WAIT_MS,
        async () => (await fetch(`${monitor.url}/burrow/admin/ready`)).status === 503 || undefined,
      );
      const metrics = await metricsAt(monitor.url);
      assert.match(metrics, /^naru_up\{cluster_name="prod"\} 0$/m);
      assert.doesNotMatch(metrics, /^(kafka|naru_group)/m);
    });
  },
};

/**
 * Gives the group `orders` a lag of 8, and deletes 3 of those records. Other groups have no lag.
 */
async function loseRecords(bootstrapServers: string): Promise<void> {
  await using fixture = new LagFixture(
    new Kafka({ bootstrapServers, logger: silentLogger }),
    "orders",
  );
  await fixture.create(2);
  await fixture.write(10);
  await fixture.commit(2);
  for (const groupId of [ODD_GROUP, "audit"]) await fixture.commit(10, { groupId });
  await fixture.admin.deleteRecords([{ topic: "orders", partition: 0, beforeOffset: 5 }]);
}

async function metricsAt(url: string): Promise<string> {
  return (await fetch(`${url}/metrics`, { headers: { authorization: `Bearer ${TOKEN}` } })).text();
}

async function checkPrometheus({ check, directory }: SuiteContext, url: string): Promise<void> {
  const instance = new URL(url).host;
  await using prometheus = await startPrometheus(directory, { target: instance, token: TOKEN });
  await check(
    "promtool accepts the rules, and flags only a metric name from kafka-lag-exporter",
    async () => {
      await output("promtool", [
        "check",
        "rules",
        path.join(monitoringDirectory, "prometheus-rules.yml"),
      ]);
      const { stderr } = await run("promtool", ["check", "metrics"], {
        input: await metricsAt(url),
      });
      assert.match(stderr.trim(), /^kafka_consumergroup_poll_time_ms .*abbreviated units$/);
    },
  );
  await check("each state of naru_group_outage fires one shipped rule", () =>
    testOutageRules(directory),
  );
  await check(
    "every query of the three dashboards returns data, with and without a namespace",
    async () => {
      const queries = ["", "shop"].flatMap((namespace) =>
        dashboardQueries({ instance, namespace, cluster: "prod" }),
      );
      for (const query of [
        ...queries,
        `naru_group_health{group=${JSON.stringify(ODD_GROUP)},health="ok"} == 1`,
      ]) {
        await until(query, WAIT_MS, async () => {
          const response = await fetch(
            `${prometheus.url}/api/v1/query?query=${encodeURIComponent(query)}`,
          );
          return ((await response.json()) as { data: { result: unknown[] } }).data.result[0];
        });
      }
    },
  );
}

async function checkAlerts({ check, directory }: SuiteContext, inbox: Inbox): Promise<void> {
  await check("the webhook payload matches Alertmanager's for the same alert", async () => {
    const comparable = (body: string): { alerts: object[] } =>
      JSON.parse(body, (key, value: string) => {
        if (key === "startsAt") return Date.parse(value);
        return key === "externalURL"
          ? URL.canParse(value)
          : key === "fingerprint"
            ? /^[\da-f]{16}$/.test(value)
            : value;
      });
    const naruAlert = await inbox.waitForPost("/ours");
    assert.match(naruAlert, /orders is losing records/);
    await using alertmanager = await startAlertmanager(directory, `${inbox.url}/theirs`);
    const body = JSON.stringify(JSON.parse(naruAlert).alerts);
    await fetch(`${alertmanager.url}/api/v2/alerts`, {
      method: "POST",
      body,
      headers: { "content-type": "application/json" },
    });
    assert.deepEqual(comparable(naruAlert), comparable(await inbox.waitForPost("/theirs")));
  });
  await check(
    "--test-alert calls each receiver, and reports a failure without its secret",
    async () => {
      fs.writeFileSync(`${directory}/receive`, `#!/bin/sh\ncat > "$0.json"\n`, { mode: 0o700 });
      const receivers = [
        `slack:${inbox.url}/slack`,
        `exec:${directory}/receive`,
        `webhook:http://me:SECRET@127.0.0.1:${await freePort()}/SECRET`,
      ];
      const { code, stderr } = await run(naruCommand, [
        "monitor",
        "--test-alert",
        ...receivers.map((each) => `--alert=${each}`),
      ]);
      assert.equal(code, 1);
      assert.match(stderr, /^webhook at [\d.:]+ connect ECONNREFUSED [\d.:]+\n$/);
      for (const body of [
        await inbox.waitForPost("/slack"),
        fs.readFileSync(`${directory}/receive.json`, "utf8"),
      ])
        assert.match(body, /This is a test/);
    },
  );
}

async function checkStatsd(udpPort: number): Promise<void> {
  await using exporter = await startStatsdExporter(udpPort);
  const metrics = await until("a whole look has come", WAIT_MS, async () => {
    const found = await metricsAt(exporter.url);
    return ["estimated_consumer_lag", "broker_offset", "consumer_offset"].every((name) =>
      found.includes(`kafka_${name}{`),
    )
      ? found
      : undefined;
  });
  assert.match(
    metrics.replaceAll(/kafka_cluster_id="[\w-]+"/g, "ID"),
    /^kafka_consumer_lag\{consumer_group="orders",ID,partition="0",topic="orders"\} 8$/m,
  );
  assert.doesNotMatch(metrics, /^statsd_exporter_(sample|tag)_errors_total.* [1-9]/m);
}

async function openInbox(): Promise<Inbox> {
  const bodies = new Map<string | undefined, string>();
  const server = createServer((request, response) => {
    void text(request)
      .then(
        (body) => bodies.set(request.url, bodies.get(request.url) ?? body),
        () => {},
      )
      .then(() => response.end());
  });
  const port = await freePort();
  await once(server.listen(port, "127.0.0.1"), "listening");
  return {
    url: `http://127.0.0.1:${port}`,
    waitForPost: (path) => until(`a post to ${path}`, WAIT_MS, () => bodies.get(path)),
    [Symbol.asyncDispose]: () => server[Symbol.asyncDispose](),
  };
}
