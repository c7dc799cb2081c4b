import assert from "node:assert/strict";
import fs from "node:fs";
import path from "node:path";
import timers from "node:timers/promises";
import { Kafka } from "@naru/client";
import { fromProperties } from "@naru/client/config";
import { openConnection, type PasswordLogin } from "@naru/connection";
import { errorByCode } from "@naru/protocol";
import { silentLogger, type TlsOptions } from "@naru/runtime";
import { nodeRuntime } from "@naru/runtime/node";
import { kafkaNodeArguments } from "@naru/harness/apache-kafka/launcher";
import { naruCommand } from "@naru/harness/brokers/naru";
import { ConsoleClient } from "@naru/harness/console/console-client";
import { freePort } from "@naru/harness/ports";
import { apacheKafka } from "@naru/harness/prerequisites";
import { output, RunningProcess, lastLines } from "@naru/harness/processes";
import { newDirectory } from "@naru/harness/temp-directories";
import { PermanentError, until } from "@naru/harness/waiting";
import { calls } from "@naru/harness/wire/calls";
import { SecureDirectory } from "../../../packages/cli/src/secure/secure-directory.ts";
import type { Suite } from "../runner/suite.ts";

const LIMIT_MS = 120_000;

/**
 * Follows the instructions that `naru start --secure` prints, then runs Apache Kafka on its files.
 */
export const secureStart: Suite = {
  name: "secure-start",
  about:
    "the users, ACLs and quotas of 'naru start --secure' survive a move to Apache Kafka and back",
  targets: ["naru"],
  needs: [apacheKafka],
  limitMs: 450_000,
  checkLimitMs: 200_000,
  async run({ check, directory }) {
    const workspace = await Workspace.make(directory);
    await check("the startup instructions create a user that can write with KafkaJS", () =>
      followStartupInstructions(workspace),
    );
    await check("Apache Kafka starts with Naru's config and enforces its users and ACLs", () =>
      checkOnApacheKafka(workspace),
    );
    await check("a start without --secure is rejected", () =>
      assert.rejects(workspace.naru("start --port 0"), /last used with an authorizer/),
    );
    await check("a restart does not reset the admin user's changed password", async () => {
      await using _naru = await workspace.start("--secure");
      await assert.rejects(workspace.naru("user list"), /login failed/);
    });
    await using naru = await workspace.start("--secure --reset-password --console-port 0");
    await check("changes made on Apache Kafka apply on Naru", async () => {
      assert.match(await workspace.naru("user list"), /alice .*producer_byte_rate=20000000/);
      await using alice = workspace.client("alice");
      await alice.producer().send({ topic: "secret", value: "allowed there" });
    });
    await check("a Java broker joins Naru's controller over TLS, leads, follows and forwards", () =>
      joinJava(workspace),
    );
    await check("the console requires a login, and shows only that user's topics", () =>
      checkConsoleLogin(workspace, naru),
    );
  },
};

/** A working directory that contains `naru-secure` and `naru-data`. */
class Workspace {
  readonly directory: string;
  readonly properties: string;

  private constructor(directory: string) {
    this.directory = directory;
    this.properties = path.join(directory, "naru-secure", "server.properties");
  }

  /** Prepares the directory with free ports, because other suites may use 9093 and 9094. */
  static async make(directory: string): Promise<Workspace> {
    const workspace = new Workspace(directory);
    const request = {
      hosts: [],
      port: await freePort(),
      dataDir: path.join(directory, "naru-data"),
    };
    await new SecureDirectory(nodeRuntime(), path.dirname(workspace.properties)).prepare(request);
    let text = fs.readFileSync(workspace.properties, "utf8");
    for (const port of new Set(text.match(/:9\d{3}\b/g)))
      text = text.replaceAll(port, `:${await freePort()}`);
    fs.writeFileSync(workspace.properties, text);
    return workspace;
  }

  naru(line: string, input = ""): Promise<string> {
    return output(naruCommand, line.split(" "), {
      cwd: this.directory,
      input,
      env: { NARU_COMMAND_CONFIG: "naru-secure/admin.properties" },
    });
  }

  start(flags: string): Promise<StartedBroker> {
    const child = new RunningProcess(naruCommand, ["start", ...flags.split(" ")], {
      cwd: this.directory,
      env: { XDG_STATE_HOME: this.directory },
    });
    return untilReady(child, async () => child.stdout.includes("Try in another terminal"));
  }

  /** Starts Apache Kafka, and resolves when the cluster has `brokerCount` brokers. */
  startKafka(properties: string, brokerCount: number): Promise<StartedBroker> {
    return untilReady(new RunningProcess("java", kafkaNodeArguments(properties)), async () => {
      // Poll slowly, because each TLS handshake and authentication takes CPU from the starting JVM.
      await timers.setTimeout(500);
      await using kafka = this.client("admin");
      return (await kafka.admin().describeCluster()).nodes.length === brokerCount;
    });
  }

  client(user: string): Kafka {
    const text = fs.readFileSync(
      path.join(this.directory, "naru-secure", `${user}.properties`),
      "utf8",
    );
    return new Kafka({ ...fromProperties(text), logger: silentLogger });
  }
}

interface StartedBroker extends AsyncDisposable {
  readonly child: RunningProcess;
}

async function untilReady(
  child: RunningProcess,
  isReady: () => Promise<boolean>,
): Promise<StartedBroker> {
  await until("the start", LIMIT_MS, async () => {
    if (!child.isRunning) throw new PermanentError(lastLines(child.output));
    return (await isReady()) || undefined;
  });
  const stop = async (): Promise<void> => {
    child.signal("SIGTERM");
    await child.exited;
  };
  return { child, [Symbol.asyncDispose]: stop };
}

async function followStartupInstructions(workspace: Workspace): Promise<void> {
  await using naru = await workspace.start("--secure");
  await until("the whole greeting", LIMIT_MS, () => /kcat, naru\n/.exec(naru.child.stdout)?.[0]);
  const outputs = [];
  for (const [, line] of naru.child.stdout.matchAll(/^ {2}naru ([^#\n]*)/gm))
    outputs.push(await workspace.naru(line!.trim()));
  const [, password = "", , settings] = outputs;
  const script = [
    'import { Kafka } from "kafkajs";',
    settings!.replace("({", "({ connectionTimeout: 30000,"),
    "const producer = kafka.producer(); await producer.connect();",
    'await producer.send({ topic: "greetings", messages: [{ value: "hello" }] }); process.exit();',
  ];
  await output(process.execPath, ["--input-type=module"], {
    input: script.join("\n"),
    cwd: import.meta.dirname,
    env: { KAFKA_PASSWORD: password.trim() },
  });
  fs.writeFileSync(
    path.join(workspace.directory, "naru-secure", "alice.properties"),
    await workspace.naru("user settings alice --password-file -", password),
  );
  await workspace.naru("user alter alice --produce-rate 10MB");
  assert.equal(naru.child.stderr, "");
}

async function checkOnApacheKafka(workspace: Workspace): Promise<void> {
  await using _kafka = await workspace.startKafka(workspace.properties, 1);
  await using alice = workspace.client("alice");
  assert.equal((await alice.producer().send({ topic: "greetings", value: "again" })).offset, 1);
  await assert.rejects(alice.admin().createTopic({ name: "secret" }), {
    code: "TOPIC_AUTHORIZATION_FAILED",
  });
  assert.match(await workspace.naru("user list"), /alice .*producer_byte_rate=10000000/);
  for (const line of [
    "acl allow alice --produce secret",
    "user alter alice --produce-rate 20MB",
    "user alter admin --new-password",
  ])
    await workspace.naru(line);
}

async function checkConsoleLogin(workspace: Workspace, { child }: StartedBroker): Promise<void> {
  const url = await until(
    "the console",
    LIMIT_MS,
    () => /console is at (\S+)\./.exec(child.stdout)?.[1],
  );
  const page = new ConsoleClient(url);
  const topics = "/api/topics?limit=9";
  assert.equal((await page.get(topics)).status, 401);
  const password = await workspace.naru("user create carol");
  await workspace.naru("acl allow carol --produce greetings");
  await page.logIn("carol", password.trim());
  const text = await (await page.get(topics)).text();
  assert.ok(text.includes("greetings") && !text.includes("secret"), text);
}

async function joinJava(workspace: Workspace): Promise<void> {
  await using kafka = workspace.client("admin");
  const admin = kafka.admin();
  const [directory, port, internal] = [
    newDirectory("java-broker"),
    await freePort(),
    await freePort(),
  ];
  const { clusterId } = await admin.describeCluster();
  fs.writeFileSync(
    path.join(directory, "meta.properties"),
    `version=1\nnode.id=2\ncluster.id=${clusterId}\n`,
  );
  const listeners = `listeners=SASL_SSL://localhost:${port},INTERNAL://localhost:${internal}`;
  const brokerProperties = [
    "process.roles=broker",
    "node.id=2",
    `log.dirs=${directory}`,
    listeners,
    `advertised.${listeners}`,
  ];
  const file = path.join(workspace.directory, "java.properties");
  fs.writeFileSync(
    file,
    fs.readFileSync(workspace.properties, "utf8") + brokerProperties.join("\n"),
  );
  await using _java = await workspace.startKafka(file, 2);
  await admin.createTopic({
    name: "both",
    numPartitions: 2,
    replicationFactor: 2,
    configs: { "min.insync.replicas": "2" },
  });
  await kafka
    .producer()
    .send([0, 1].map((partition) => ({ topic: "both", partition, value: "twice" })));
  const { ssl, sasl } = fromProperties(
    fs.readFileSync(path.join(workspace.directory, "naru-secure", "alice.properties"), "utf8"),
  );
  const options = {
    runtime: nodeRuntime(),
    clientId: "alice",
    connectTimeoutMs: LIMIT_MS,
    requestTimeoutMs: LIMIT_MS,
    tls: ssl as TlsOptions,
    sasl: sasl as PasswordLogin,
  };
  const alice = await openConnection({ host: "localhost", port }, options);
  const topics = ["greetings", "both"].map((name) => ({
    name,
    numPartitions: 1,
    replicationFactor: 1,
    assignments: [],
    configs: [],
  }));
  const response = await alice.request(calls.createTopics, { topics }).finally(() => alice.close());
  assert.deepEqual(
    response.topics.map(({ errorCode }) => errorByCode(errorCode)),
    ["TOPIC_ALREADY_EXISTS", "TOPIC_AUTHORIZATION_FAILED"],
  );
}
