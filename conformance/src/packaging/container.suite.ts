import assert from "node:assert/strict";
import * as fs from "node:fs";
import { repository } from "@naru/harness/brokers/naru";
import { freePort } from "@naru/harness/ports";
import { apacheKafka, command } from "@naru/harness/prerequisites";
import { output } from "@naru/harness/processes";
import { PermanentError, until } from "@naru/harness/waiting";
import type { Suite } from "../runner/suite.ts";
import { runComposeCluster, runStatefulSet } from "./container-clusters.ts";
import { packedTarball } from "./project.ts";
import { ScriptedImage } from "./scripted-image.ts";

export const container: Suite = {
  name: "container",
  about: "the Dockerfile's steps and entry point as a script; with --all, also its build stage",
  targets: ["naru"],
  buildsPackages: true,
  needs: [apacheKafka, command("kcat")],
  limitMs: 1_200_000,
  checkLimitMs: 900_000,
  async run({ check, directory, isLong }) {
    const image = new ScriptedImage(directory);
    await check("the Dockerfile's steps succeed", async () => {
      const built = image.relocate("/opt/build");
      if (isLong) await image.runStage(0);
      else fs.cpSync(await packedTarball("naru"), `${built}/naru.tgz`);
      await image.runStage(1);
    });
    await check("apache/kafka's single-node variables start a broker for kcat", async () => {
      const port = await freePort();
      const env = { ...(await singleNodeVariables(port)), KAFKA_LOG_DIRS: `${directory}/logs` };
      assert.equal(await image.isHealthy(env), false);
      assert.match(await useBroker(image, env, port), /of cluster AAECAwQFBgcICQoLDA0ODw/);
    });
    await check("the Compose example uses the volume and warns about plaintext", async () => {
      const port = await freePort();
      const compose = fs.readFileSync(`${repository}/docker/compose.yml`, "utf8");
      const local: Record<string, string> = {
        "localhost:9092": `127.0.0.1:${port}`,
        "kafka:19092": `127.0.0.1:${await freePort()}`,
        "9404": "0",
      };
      const variables = compose
        .replaceAll(/\w+:1?9092|9404/g, (text) => local[text] ?? text)
        .matchAll(/^ +([A-Z_]+): (.*)/gm);
      const env = Object.fromEntries(Array.from(variables, ([, name, value]) => [name!, value!]));
      assert.match(await useBroker(image, env, port), /"warn".*HOST:.*no authentication/);
      assert.ok(fs.existsSync(image.relocate("/var/lib/kafka/data/greetings-0")));
    });
    await check(
      "a mounted file overrides the image's defaults, and variables override it",
      async () => {
        const port = await freePort();
        const mounted = image.relocate("/mnt/shared/config");
        fs.mkdirSync(mounted, { recursive: true });
        fs.writeFileSync(
          `${mounted}/server.properties`,
          `listeners = PLAINTEXT://127.0.0.1:${port}\nlog.dir=${directory}/own\nnode.id=4`,
        );
        assert.match(
          await useBroker(image, { KAFKA_NODE_ID_COMMAND: "echo $((2 + 3))" }, port),
          /Starting broker 5 .*\/own\./,
        );
        fs.rmSync(mounted, { recursive: true });
      },
    );
    await check("a Bitnami volume is used unless the image's own volume has data", () =>
      checkBitnamiVolume(image),
    );
    await check(
      "the Compose cluster runs on the Dockerfile target for combined nodes",
      async () => {
        await image.runStage(2);
        await runComposeCluster(image);
      },
    );
    await check("the StatefulSet's pods form a cluster, and their probes reflect its state", () =>
      runStatefulSet(image),
    );
  },
};

async function checkBitnamiVolume(image: ScriptedImage): Promise<void> {
  const directory = image.relocate("/bitnami/kafka/data");
  fs.mkdirSync(directory, { recursive: true });
  fs.writeFileSync(`${directory}/meta.properties`, "version=0\nbroker.id=1\n");
  const failureOf = async (env: Record<string, string>): Promise<string> => {
    const broker = image.start({ KAFKA_LISTENERS: "PLAINTEXT://127.0.0.1:0", ...env });
    assert.equal((await broker.exited).code, 1);
    return broker.stderr;
  };
  assert.match(await failureOf({ KAFKA_NODE_ID: "9" }), /var\/lib\/kafka\/data\/meta.properties/);
  fs.rmSync(image.relocate("/var/lib/kafka/data"), { recursive: true });
  assert.match(await failureOf({}), /bitnami\/kafka\/data\/meta.properties.*ZooKeeper/);
  assert.match(await failureOf({ KAFKA_NODE_ID_COMMAND: "false" }), /KAFKA_NODE_ID_COMMAND failed/);
  fs.rmSync(directory, { recursive: true });
}

async function singleNodeVariables(port: number): Promise<Record<string, string>> {
  const controller = `127.0.0.1:${await freePort()}`;
  const listeners = `PLAINTEXT_HOST://127.0.0.1:${port},PLAINTEXT://127.0.0.1:${await freePort()}`;
  const setToOne = [
    "NODE_ID",
    "OFFSETS_TOPIC_REPLICATION_FACTOR",
    ...["TRANSACTION_STATE_LOG", "SHARE_COORDINATOR_STATE_TOPIC"].flatMap((topic) => [
      `${topic}_MIN_ISR`,
      `${topic}_REPLICATION_FACTOR`,
    ]),
  ];
  return {
    ...Object.fromEntries(setToOne.map((name) => [`KAFKA_${name}`, "1"])),
    CLUSTER_ID: "AAECAwQFBgcICQoLDA0ODw",
    KAFKA_ADVERTISED_LISTENERS: listeners,
    KAFKA_CONTROLLER_LISTENER_NAMES: "CONTROLLER",
    KAFKA_CONTROLLER_QUORUM_VOTERS: `1@${controller}`,
    KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: "0",
    KAFKA_INTER_BROKER_LISTENER_NAME: "PLAINTEXT",
    KAFKA_LISTENERS: `CONTROLLER://${controller},${listeners}`,
    KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: ["CONTROLLER", "PLAINTEXT", "PLAINTEXT_HOST"]
      .map((name) => `${name}:PLAINTEXT`)
      .join(),
    KAFKA_PROCESS_ROLES: "broker,controller",
  };
}

/** Starts a broker, uses it with kcat and Kafka's tools, stops it, and returns its output. */
async function useBroker(
  image: ScriptedImage,
  env: Record<string, string>,
  port: number,
): Promise<string> {
  const broker = image.start(env);
  const address = `127.0.0.1:${port}`;
  try {
    await until("a successful health check", 90_000, async () => {
      if (!broker.isRunning) throw new PermanentError(broker.output);
      return (await image.isHealthy(env)) || undefined;
    });
    const kcat = ["-b", address, "-t", "greetings", "-m", "50"];
    await output("kcat", [...kcat, "-P"], { input: "hello\n" });
    assert.equal(await output("kcat", [...kcat, "-C", "-c1"]), "hello\n");
    for (const name of [
      image.relocate("/opt/kafka/bin/kafka-topics.sh"),
      image.relocate("/usr/bin/kafka-topics"),
    ]) {
      const tool = image.start(env, [name, "--list", "--bootstrap-server", address]);
      await tool.exited;
      assert.equal(tool.stdout, "greetings\n", tool.stderr);
    }
  } finally {
    broker.signal("SIGTERM");
  }
  assert.equal((await broker.exited).code, 0, broker.output);
  return broker.output;
}
