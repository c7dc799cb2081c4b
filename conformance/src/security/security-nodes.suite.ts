import assert from "node:assert/strict";
import fs from "node:fs";
import path from "node:path";
import { pathToFileURL } from "node:url";
import { Kafka } from "@naru/client";
import { silentLogger } from "@naru/runtime";
import { kafkaNodeArguments } from "@naru/harness/apache-kafka/launcher";
import { startBrokerProcess } from "@naru/harness/brokers/broker-process";
import { naruCommand, repository } from "@naru/harness/brokers/naru";
import { serverProperties } from "@naru/harness/brokers/settings";
import type { RunningBroker, TargetName } from "@naru/harness/brokers/target";
import { freePort } from "@naru/harness/ports";
import { apacheKafka } from "@naru/harness/prerequisites";
import { output } from "@naru/harness/processes";
import { TestKeys } from "@naru/harness/security/test-keys";
import { newDirectory } from "@naru/harness/temp-directories";
import type { Suite } from "../runner/suite.ts";

const MODULES = "org.apache.kafka.common.security";
const OAUTH = `${MODULES}.oauthbearer.OAuthBearer`;
const NODE_CREDENTIALS = 'required username="node" password="secret"';
const loginModules = {
  "SCRAM-SHA-512": `scram.ScramLoginModule ${NODE_CREDENTIALS}`,
  "SCRAM-SHA-256": `scram.ScramLoginModule ${NODE_CREDENTIALS}`,
  PLAIN: `plain.PlainLoginModule ${NODE_CREDENTIALS} user_node="secret"`,
  OAUTHBEARER: "oauthbearer.OAuthBearerLoginModule required",
  SSL: undefined,
} as const;
type Mechanism = keyof typeof loginModules;

interface BrokerPair {
  readonly keys: TestKeys;
  readonly mechanism: Mechanism;
  readonly controller: TargetName;
  readonly controllerPort: number;
}

/**
 * Pairs a Naru node with an Apache Kafka node. The long form covers all mechanisms and both roles.
 */
export const securityNodes: Suite = {
  name: "security-nodes",
  about: "Naru and Java brokers and controllers authenticate to each other with each mechanism",
  targets: ["naru"],
  needs: [apacheKafka],
  limitMs: 600_000,
  checkLimitMs: 150_000,
  async run({ check, directory, isLong }) {
    const keys = await TestKeys.make(directory);
    keys.write("token", keys.token({ sub: "node" }));
    const pairs = (Object.keys(loginModules) as Mechanism[]).flatMap((mechanism) =>
      (["naru", "apache-kafka"] as const).map((controller) => ({ keys, mechanism, controller })),
    );
    for (const pair of isLong ? pairs : pairs.slice(0, 1)) {
      await check(
        `Naru and Kafka nodes authenticate with ${pair.mechanism} and replicate (controller: ${pair.controller})`,
        async () => replicate({ ...pair, controllerPort: await freePort() }),
      );
    }
  },
};

/** Replicates in both directions. Each broker leads one partition with min.insync.replicas=2. */
async function replicate(pair: BrokerPair): Promise<void> {
  const audit = pair.keys.write("audit.jsonl", "");
  await using _first = await startNode(pair.controller, pair);
  await using second = await startNode(pair.controller === "naru" ? "apache-kafka" : "naru", pair);
  await using kafka = new Kafka({ bootstrapServers: second.bootstrap, logger: silentLogger });
  const configs = { "min.insync.replicas": "2" };
  await kafka.admin().createTopic({ name: "t", numPartitions: 2, replicationFactor: 2, configs });
  await kafka.producer().send([0, 1].map((partition) => ({ topic: "t", partition, value: "a" })));
  const login = `"login","principal":"User:node".*"INTERNAL","mechanism":"${pair.mechanism}"`;
  assert.match(fs.readFileSync(audit, "utf8"), new RegExp(login));
}

async function startNode(target: TargetName, pair: BrokerPair): Promise<RunningBroker> {
  const [directory, port] = [newDirectory(target), await freePort()];
  const hasController = target === pair.controller;
  const controller = `127.0.0.1:${pair.controllerPort}`;
  const listeners = `PLAINTEXT://127.0.0.1:${port},INTERNAL://127.0.0.1:${await freePort()}`;
  const settings = {
    "process.roles": hasController ? "broker,controller" : "broker",
    "node.id": hasController ? "1" : "2",
    "log.dirs": directory,
    listeners: hasController ? `${listeners},CONTROLLER://${controller}` : listeners,
    "controller.quorum.bootstrap.servers": controller,
    ...securityOf(pair),
  };
  const file = serverProperties(settings);
  const users = [256, 512].map((bits) => `-S SCRAM-SHA-${bits}=[name=node,password=secret]`);
  const format = [
    "format -t MkU3OEVBNTcwNTJENDM2Qg -r 4.0",
    ...(hasController ? ["-s", ...users] : []),
  ];
  await output(path.join(repository, "bin", "kafka-storage.sh"), [
    ...format.join(" ").split(" "),
    "-c",
    file,
  ]);
  if (target === "naru")
    return startBrokerProcess({
      command: naruCommand,
      args: ["start", "--config", file],
      port,
      directory,
    });
  const urls = ["jwks.json", "token"].map((name) => pathToFileURL(pair.keys.fileOf(name)).href);
  const allowedUrlsFlag = `-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=${urls.join()}`;
  return startBrokerProcess({
    command: "java",
    args: kafkaNodeArguments(file, { jvmFlags: [allowedUrlsFlag] }),
    port,
    directory,
  });
}

function securityOf({ keys, mechanism }: BrokerPair): Record<string, string> {
  const protocol = mechanism === "SSL" ? "SSL" : "SASL_SSL";
  const protocols = `PLAINTEXT:PLAINTEXT,INTERNAL:${protocol},CONTROLLER:${protocol}`;
  const common = {
    ...keys.settings,
    "controller.listener.names": "CONTROLLER",
    "inter.broker.listener.name": "INTERNAL",
    "listener.security.protocol.map": protocols,
    "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
    "super.users": "User:node;User:ANONYMOUS",
    "naru.audit.file": keys.fileOf("audit.jsonl"),
  };
  if (mechanism === "SSL")
    return {
      ...common,
      "ssl.client.auth": "required",
      "ssl.principal.mapping.rules": "RULE:CN=naru/node/",
    };
  const loginSettings = Object.entries({
    "sasl.jaas.config": `${MODULES}.${loginModules[mechanism]};`,
    ...(mechanism === "OAUTHBEARER" && {
      "sasl.login.callback.handler.class": `${OAUTH}LoginCallbackHandler`,
      "sasl.server.callback.handler.class": `${OAUTH}ValidatorCallbackHandler`,
    }),
  }).flatMap(([key, value]) =>
    ["internal", "controller"].map(
      (name) => [`listener.name.${name}.${mechanism.toLowerCase()}.${key}`, value] as const,
    ),
  );
  return {
    ...common,
    ...Object.fromEntries(loginSettings),
    "sasl.enabled.mechanisms": mechanism,
    "sasl.mechanism.inter.broker.protocol": mechanism,
    "sasl.mechanism.controller.protocol": mechanism,
    "sasl.oauthbearer.token.endpoint.url": pathToFileURL(keys.fileOf("token")).href,
  };
}
