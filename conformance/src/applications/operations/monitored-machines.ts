import assert from "node:assert/strict";
import * as fs from "node:fs";
import { eventually } from "@naru/harness/brokers/mixed-nodes";
import type { HttpProcess } from "@naru/harness/http-process";
import { freePort } from "@naru/harness/ports";
import { makeCertificate } from "@naru/harness/security/test-keys";
import { newDirectory } from "@naru/harness/temp-directories";
import { until } from "@naru/harness/waiting";
import { interrupt } from "../../cluster/cli-session.ts";
import { NODE_IDS, ThreeMachines } from "../../cluster/three-machines.ts";
import { query, writeRules } from "./alert-rules.ts";
import { servePrometheus } from "./metrics-backends.ts";

export const DAY_MS = 86_400_000;
/** The lifetime that `makeCertificate` always uses. */
const CERTIFICATE_MS = 3_653 * DAY_MS;
const WAIT_MS = 240_000;
const ADMIN = "--command-config naru-secure/admin.properties";

/** Three secure combined nodes, and a Prometheus that evaluates the shipped rules. */
export class MonitoredMachines {
  readonly machines: ThreeMachines;
  readonly #prometheus: HttpProcess;
  readonly #ports: readonly number[];

  /** Starts the nodes with certificates that expire after `lifetimeMs`. */
  static async start(stack: AsyncDisposableStack, lifetimeMs: number): Promise<MonitoredMachines> {
    const directory = newDirectory("prometheus");
    const machines = stack.use(await ThreeMachines.create());
    const ports = await Promise.all(NODE_IDS.map(() => freePort()));
    const targets = ports.map((port) => `127.0.0.1:${port}`);
    const prometheus = await servePrometheus(directory, {
      global: { scrape_interval: "1s", evaluation_interval: "1s" },
      rule_files: [writeRules(directory, 0)],
      scrape_configs: [{ job_name: "naru", static_configs: [{ targets }] }],
    });
    const watched = new MonitoredMachines(machines, stack.use(prometheus), ports);

    const first = machines.on(1).launch(watched.command(1));
    await eventually("the reason in /readyz", async () => {
      const response = await fetch(`http://${targets[0]}/readyz`);
      assert.match(await response.text(), /^starting\nWaiting for the other nodes/);
    });
    await interrupt(first);

    machines.copyCertificates(1);
    await watched.replaceCertificates(NODE_IDS, lifetimeMs);
    await Promise.all(NODE_IDS.map((id) => machines.start(id, watched.command(id))));
    await eventually("a topic", () => watched.run("topic create orders --partitions 5"));
    return watched;
  }

  private constructor(machines: ThreeMachines, prometheus: HttpProcess, ports: readonly number[]) {
    this.machines = machines;
    this.#prometheus = prometheus;
    this.#ports = ports;
  }

  command(id: number): string {
    return this.machines.command(id, `--secure --metrics-port ${this.#ports[id - 1]}`);
  }

  run(line: string): Promise<string> {
    return this.machines.on(1).run(`${line} ${ADMIN}`);
  }

  runExpectingFailure(line: string): Promise<string> {
    return this.machines.on(1).runExpectingFailure(`${line} ${ADMIN}`);
  }

  async leaderId(): Promise<number> {
    return (await this.machines.on(1).quorum(`${this.machines.controller(1)} --secure`)).leaderId;
  }

  async replaceCertificates(ids: readonly number[], lifetimeMs = 365 * DAY_MS): Promise<void> {
    const { machines } = this;
    const read = (name: string): string =>
      fs.readFileSync(machines.file(1, `naru-secure/${name}`), "utf8");
    const issuer = { key: read("ca.key"), certificate: read("ca.crt") };
    const nowMs = Date.now() + lifetimeMs - CERTIFICATE_MS;

    for (const id of ids) {
      const names = [machines.host(id)];
      const generated = await makeCertificate({ subject: "CN=naru", issuer, names, nowMs });
      fs.writeFileSync(
        machines.file(id, "naru-secure/server.pem"),
        generated.key + generated.certificate,
      );
    }
  }

  /** Waits until a PromQL expression has a result. */
  async until(expression: string): Promise<void> {
    await until(expression, WAIT_MS, async () => (await query(this.#prometheus, expression))[0]);
  }

  untilFiring(alert: string, labels = ""): Promise<void> {
    return this.until(`ALERTS{alertname="${alert}",alertstate="firing",${labels}}`);
  }

  /** Waits until every node reports `count` voters in sync, and no such alert is active. */
  async untilInSync(count: number): Promise<void> {
    await this.until(`sum(naru_quorum_voter_in_sync) == ${count * NODE_IDS.length}`);
    await this.until('absent(ALERTS{alertname=~"NaruVoterOutOfSync|NaruQuorumAtRisk"})');
  }
}
