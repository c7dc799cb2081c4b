import assert from "node:assert/strict";
import * as fs from "node:fs";
import { kafkaHomeVariables } from "@naru/harness/apache-kafka/installation";
import { eventually } from "@naru/harness/brokers/mixed-nodes";
import { repository } from "@naru/harness/brokers/naru";
import { quorumPort } from "@naru/harness/ports";
import { output, type RunningProcess } from "@naru/harness/processes";
import { newDirectory } from "@naru/harness/temp-directories";
import { PermanentError } from "@naru/harness/waiting";
import { parse, parseAllDocuments } from "yaml";
import { loopbackHostMapper } from "../cluster/three-machines.ts";
import type { ScriptedImage } from "./scripted-image.ts";

type Variables = Record<string, string>;

/** A container's host name and variables. */
interface Container {
  readonly name: string;
  /** Values can be numbers, because YAML parses unquoted digits as a number. */
  readonly env: Readonly<Record<string, string | number>>;
}

interface PodVariable {
  readonly name: string;
  readonly value?: string;
  readonly valueFrom?: { readonly fieldRef: { readonly fieldPath: string } };
}

/** Runs the services of docker/compose-cluster.yml. */
export async function runComposeCluster(image: ScriptedImage): Promise<void> {
  const { services } = parse(read("compose-cluster.yml"), { merge: true }) as {
    services: Record<string, { environment: Container["env"] }>;
  };
  const containers = Object.entries(services).map(([name, { environment }]) => ({
    name,
    env: environment,
  }));
  await using cluster = await LoopbackContainers.create(image, containers);
  cluster.start(0, 1, 2);
  await cluster.checkRoundTrip(19_092);
}

/** Runs the pods of docker/statefulset.yml, and checks their probes. */
export async function runStatefulSet(image: ScriptedImage): Promise<void> {
  const { spec } = parseAllDocuments(read("statefulset.yml")).at(-1)!.toJS();
  const [{ env, livenessProbe, readinessProbe }] = spec.template.spec.containers;
  const pods = Array.from({ length: spec.replicas }, (_, ordinal) => ({
    name: `kafka-${ordinal}.${spec.serviceName}.default.svc`,
    env: podVariables(env, ordinal),
  }));
  await using cluster = await LoopbackContainers.create(image, pods);
  const statusOf = async ({ path, port }: { path: string; port: number }): Promise<number> =>
    (await fetch(`http://${cluster.address(0, port)}${path}`)).status;
  cluster.start(0);
  // A pod that waits for the others must not be restarted.
  await eventually("a live pod", async () =>
    assert.equal(await statusOf(livenessProbe.httpGet), 200),
  );
  assert.equal(await statusOf(readinessProbe.httpGet), 503);
  cluster.start(1, 2);
  await cluster.checkRoundTrip(9092);
  assert.equal(await statusOf(readinessProbe.httpGet), 200);
}

function read(name: string): string {
  return fs.readFileSync(`${repository}/docker/${name}`, "utf8");
}

/** Resolves field references and `$(NAME)`, as Kubernetes does. */
function podVariables(declared: readonly PodVariable[], ordinal: number): Variables {
  const fields: Variables = {
    "metadata.name": `kafka-${ordinal}`,
    "metadata.namespace": "default",
    "metadata.labels['apps.kubernetes.io/pod-index']": String(ordinal),
  };
  const env: Variables = {};
  for (const { name, value, valueFrom } of declared) {
    const text = value ?? fields[valueFrom!.fieldRef.fieldPath]!;
    env[name] = text.replaceAll(/\$\((\w+)\)/g, (whole, other: string) => env[other] ?? whole);
  }
  return env;
}

/**
 * Simulates containers as local processes, each with a loopback address, a volume and free ports.
 */
class LoopbackContainers implements AsyncDisposable {
  readonly #host = loopbackHostMapper();
  readonly #image: ScriptedImage;
  readonly #containers: readonly Container[];
  readonly #ports: Readonly<Record<string, number>>;
  readonly #running: { readonly env: Variables; readonly child: RunningProcess }[] = [];

  static async create(
    image: ScriptedImage,
    containers: readonly Container[],
  ): Promise<LoopbackContainers> {
    return new LoopbackContainers(image, containers, await quorumPort());
  }

  private constructor(image: ScriptedImage, containers: readonly Container[], port: number) {
    this.#image = image;
    this.#containers = containers;
    this.#ports = { 9092: port - 1, 9093: port, 19_092: port + 1, 9404: port + 2 };
  }

  address(index: number, port: number): string {
    return `${this.#host(index + 1)}:${this.#ports[port]}`;
  }

  start(...indexes: readonly number[]): void {
    for (const index of indexes) {
      const containerEnv = Object.entries(this.#containers[index]!.env);
      const env = {
        ...Object.fromEntries(
          containerEnv.map(([name, value]) => [name, this.#rewriteHosts(String(value), index)]),
        ),
        KAFKA_JVM_PERFORMANCE_OPTS: kafkaHomeVariables().KAFKA_JVM_PERFORMANCE_OPTS,
        KAFKA_LOG_DIRS: newDirectory("volume"),
      };
      this.#running.push({ env, child: this.#image.start(env) });
    }
  }

  /** Waits for the health checks, and then writes to one container and reads from another. */
  async checkRoundTrip(port: number): Promise<void> {
    for (const { env, child } of this.#running) {
      await eventually("a started broker", () => {
        if (!child.isRunning) throw new PermanentError(child.output);
        assert.match(child.output, /Kafka Server started/);
      });
      assert.ok(await this.#image.isHealthy(env));
    }
    const kcat = (index: number): string[] => [
      "-b",
      this.address(index, port),
      "-t",
      "greetings",
      "-m",
      "50",
    ];
    await output("kcat", [...kcat(0), "-P"], { input: "hello\n" });
    assert.equal(await output("kcat", [...kcat(2), "-C", "-c1"]), "hello\n");
    assert.match(await output("kcat", [...kcat(1), "-L"]), /3 brokers:[^]*replicas: \d,\d,\d/);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const { child } of this.#running) child.signal("SIGKILL");
    await Promise.all(this.#running.map(({ child }) => child.exited));
  }

  #rewriteHosts(value: string, index: number): string {
    const containerHost = this.#host(index + 1);
    return this.#containers
      .reduce(
        (text, { name }, other) => text.replaceAll(`${name}:`, `${this.#host(other + 1)}:`),
        value,
      )
      .replaceAll("://:", `://${containerHost}:`)
      .replaceAll(/localhost:\d+/g, `${containerHost}:9092`)
      .replace("0.0.0.0", containerHost)
      .replaceAll(/\b\d{4,5}\b/g, (port) => String(this.#ports[port] ?? port));
  }
}
