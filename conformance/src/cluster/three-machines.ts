import assert from "node:assert/strict";
import { randomInt } from "node:crypto";
import * as fs from "node:fs";
import * as path from "node:path";
import { Kafka } from "@naru/client";
import { fromProperties } from "@naru/client/config";
import { eventually, WAIT_TIMEOUT_MS, untilInSync } from "@naru/harness/brokers/mixed-nodes";
import { quorumPort } from "@naru/harness/ports";
import type { RunningProcess } from "@naru/harness/processes";
import { silentLogger } from "@naru/runtime";
import { CliSession } from "./cli-session.ts";

export const NODE_IDS = [1, 2, 3] as const;

/** Returns a function that maps a machine id to an address in a random loopback subnet. */
export function loopbackHostMapper(): (id: number) => string {
  const subnet = `127.${randomInt(1, 255)}.${randomInt(256)}`;
  return (id) => `${subnet}.${id}`;
}

/** Three machines, each with its own loopback address and working directory. */
export class ThreeMachines implements AsyncDisposable {
  readonly host = loopbackHostMapper();
  /** The controller port. The client port is one lower. */
  readonly port: number;
  /** The most recently started process on each machine. */
  readonly nodes = new Map<number, RunningProcess>();
  readonly #sessions: readonly CliSession[];

  static async create(kafkaVersion?: string): Promise<ThreeMachines> {
    return new ThreeMachines(await quorumPort(), kafkaVersion);
  }

  private constructor(port: number, kafkaVersion: string | undefined) {
    this.port = port;
    this.#sessions = NODE_IDS.map(() => new CliSession(kafkaVersion));
  }

  on(id: number): CliSession {
    return this.#sessions[id - 1]!;
  }

  file(id: number, name: string): string {
    return path.join(this.on(id).directory, name);
  }

  controller(id: number): string {
    return `${this.host(id)}:${this.port}`;
  }

  broker(id: number): string {
    return `${this.host(id)}:${this.port - 1}`;
  }

  get bootstrap(): string {
    return NODE_IDS.map((id) => this.broker(id)).join();
  }

  /**
   * Returns the documented start command, plus --data-dir because the machines share a file system.
   */
  command(id: number, flags = "--secure"): string {
    const voters = NODE_IDS.map((each) => this.controller(each)).join();
    const locationFlags = `--host ${this.host(id)} --port ${this.port - 1} --data-dir ./naru-data`;
    return `start ${flags} --voters ${voters} ${locationFlags}`;
  }

  async start(id: number, line = this.command(id)): Promise<void> {
    this.nodes.set(id, await this.on(id).start(line));
  }

  /** Starts a secure node with `KAFKA_*` environment variables instead of --voters. */
  async startFromVariables(id: number): Promise<void> {
    const line = this.command(id).replace(/--voters \S+/, "--config-from-env");
    const node = await this.on(id).start(line, {
      KAFKA_PROCESS_ROLES: "broker,controller",
      KAFKA_NODE_ID: String(id),
      KAFKA_CONTROLLER_QUORUM_VOTERS: NODE_IDS.map((n) => `${n}@${this.controller(n)}`).join(),
    });
    this.nodes.set(id, node);
  }

  /** Copies the directory that --secure generates to the other machines. */
  copyCertificates(from: number): void {
    for (const id of NODE_IDS.filter((each) => each !== from))
      fs.cpSync(this.file(from, "naru-secure"), this.file(id, "naru-secure"), { recursive: true });
  }

  /** Creates a client with the settings of a properties file, or a plaintext one. */
  client(commandConfig?: string): Kafka {
    const settings =
      commandConfig === undefined
        ? { bootstrapServers: this.bootstrap }
        : fromProperties(fs.readFileSync(commandConfig, "utf8"));
    return new Kafka({ ...settings, logger: silentLogger, defaultApiTimeoutMs: WAIT_TIMEOUT_MS });
  }

  /** Returns librdkafka's equivalent of the settings of `client`. */
  librdkafkaSettings(commandConfig?: string): Record<string, string> {
    if (commandConfig === undefined) return { "bootstrap.servers": this.bootstrap };

    const text = fs.readFileSync(commandConfig, "utf8");
    return {
      "bootstrap.servers": this.bootstrap,
      "security.protocol": "SASL_SSL",
      "ssl.ca.location": path.join(path.dirname(commandConfig), "ca.crt"),
      "sasl.mechanism": "SCRAM-SHA-512",
      "sasl.username": /username="(.*?)"/.exec(text)![1]!,
      "sasl.password": /password="(.*?)"/.exec(text)![1]!,
    };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#sessions.map((each) => each[Symbol.asyncDispose]()));
  }
}

/** Waits until three brokers are unfenced and every replica is in sync. */
export async function untilHealthy(kafka: Kafka): Promise<void> {
  await eventually("three brokers", async () =>
    assert.equal((await kafka.admin().describeCluster()).nodes.length, 3),
  );
  await untilInSync(kafka.admin());
}
