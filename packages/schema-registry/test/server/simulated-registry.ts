import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import { startCluster, type Cluster, type ClusterOptions } from "@naru/testing";
import type { Hono } from "hono";
import { loadFormat, schemaTypes } from "../../src/formats/parse-schema.ts";
import { registryApp } from "../../src/rest/registry-app.ts";
import type { AccessOptions } from "../../src/rest/request-access.ts";
import { SchemaStore } from "../../src/store/schema-store.ts";

/** A registry instance on a simulated machine. Requests are written as `METHOD /path`. */
export class SimulatedRegistry {
  readonly kafka: Kafka;
  readonly kill: () => void;
  warnings: string[] = [];
  headers: Record<string, string> = {};
  readonly #app: Hono;

  static async start(
    cluster: Cluster,
    name: string,
    options?: AccessOptions,
  ): Promise<SimulatedRegistry> {
    const machine = cluster.clientMachine(name);
    const warnings: string[] = [];
    const kafka = new Kafka({
      ...cluster.clientOptions(),
      runtime: machine.runtime,
      logger: { ...silentLogger, warn: (line) => void warnings.push(line) },
    });
    const store = await SchemaStore.open(kafka, "_schemas");
    const registry = new SimulatedRegistry(kafka, registryApp(kafka, store, options), () => {
      machine.kill();
      store.close();
    });
    registry.warnings = warnings;
    return registry;
  }

  private constructor(kafka: Kafka, app: Hono, kill: () => void) {
    this.kafka = kafka;
    this.#app = app;
    this.kill = kill;
  }

  async send(route: string, body?: unknown): Promise<Record<string, unknown>> {
    const [method, path] = route.split(" ") as [string, string];
    const headers = { "content-type": "application/json", ...this.headers };
    const response = await this.#app.request(path, { method, headers, body: JSON.stringify(body) });
    const json = (await response.json()) as { error_code?: number };
    assert.equal(String(response.status), String(json.error_code ?? 200).slice(0, 3));
    return json;
  }

  /** Asserts the response, or the given fields if it is an object. */
  async expect(route: string, expected: object | number, body?: unknown): Promise<void> {
    const actual = await this.send(route, body);
    const isPartial = typeof expected === "object" && !Array.isArray(expected);
    assert.equal(
      actual["error_code"],
      Reflect.get(Object(expected), "error_code"),
      `${route}: ${JSON.stringify(actual)}`,
    );
    assert.deepEqual(actual, isPartial ? { ...actual, ...expected } : expected);
  }

  rejects(route: string, errorCode: number, body?: unknown): Promise<void> {
    return this.expect(route, { error_code: errorCode }, body);
  }
}

/** Defines a test with a registry and a cluster on virtual time. */
export function registryTest(
  name: string,
  body: (registry: SimulatedRegistry, cluster: Cluster) => Promise<void>,
  options: ClusterOptions = {},
): void {
  test(name, async () => {
    // Loading a module takes real time, during which virtual time would race ahead.
    await Promise.all(schemaTypes.map(loadFormat));
    await using cluster = await startCluster({ time: "virtual", brokers: 1, seed: 1, ...options });
    await cluster.run(async () =>
      body(await SimulatedRegistry.start(cluster, "registry"), cluster),
    );
  });
}

/** Returns a request body with an Avro record of `int` fields. */
export function avroRecordBody(name: string, ...fields: string[]): { schema: string } {
  return {
    schema: JSON.stringify({
      type: "record",
      name,
      fields: fields.map((field) => ({ name: field, type: "int" })),
    }),
  };
}
