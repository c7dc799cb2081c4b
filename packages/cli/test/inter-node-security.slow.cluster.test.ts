import assert from "node:assert/strict";
import fs from "node:fs";
import path from "node:path";
import { after, test } from "node:test";
import { startBroker, startController, type Broker } from "@naru/broker";
import { Kafka } from "@naru/client";
import { cliOutput } from "@naru/harness/cli-process";
import { freePort } from "@naru/harness/ports";
import { slow } from "@naru/harness/test-size";
import { newDirectory, removeAllDirectories } from "@naru/harness/temp-directories";
import { until } from "@naru/harness/waiting";

after(removeAllDirectories);
const mechanism = "SCRAM-SHA-256";
const byScram = {
  "controller.listener.names": "CONTROLLER",
  "listener.security.protocol.map": "PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:SASL_PLAINTEXT",
  "sasl.enabled.mechanisms": mechanism,
  "sasl.mechanism.inter.broker.protocol": mechanism,
  "sasl.mechanism.controller.protocol": mechanism,
  "sasl.jaas.config":
    'org.apache.kafka.common.security.scram.ScramLoginModule required username="node" password="secret";',
  "broker.session.timeout.ms": 30_000,
};

test(
  "nodes authenticate to each other with a SCRAM user created by kafka-storage",
  slow,
  async () => {
    const directory = newDirectory("scram-nodes");
    const config = {
      ...byScram,
      "process.roles": "controller",
      "node.id": 100,
      listeners: "CONTROLLER://127.0.0.1:0",
      "log.dirs": path.join(directory, "data"),
    };
    const file = path.join(directory, "controller.properties");
    fs.writeFileSync(
      file,
      Object.entries(config)
        .map((pair) => pair.join("=").replaceAll("\\", "\\\\"))
        .join("\n"),
    );
    const args = [
      "format --standalone -t MkU3OEVBNTcwNTJENDM2Qg",
      "--feature streams.version=0",
      `--add-scram ${mechanism}=[name=node,password=secret]`,
    ].join(" ");
    await cliOutput(["kafka-storage.sh", ...args.split(" "), "-c", file]);
    await using controller = await startController({ config });
    const join = (nodeId: number): Promise<Broker> =>
      startBroker({
        config: {
          ...byScram,
          "process.roles": "broker",
          "node.id": nodeId,
          "controller.quorum.bootstrap.servers": `127.0.0.1:${controller.port}`,
        },
      });
    await using first = await join(1);
    await using _second = await join(2);
    await using kafka = new Kafka({
      bootstrapServers: first.bootstrapServers,
      sasl: { mechanism, username: "node", password: "secret" },
    });
    await kafka
      .admin()
      .createTopic({ name: "t", replicationFactor: 2, configs: { "min.insync.replicas": "2" } });
    assert.equal((await kafka.producer().send({ topic: "t", value: "twice" })).offset, 0);
  },
);

// The broker reuses the request's buffer for other data while it connects to the controller.
test("a SCRAM user can authenticate when its creation is the first request that a broker forwards", async () => {
  const config = { "controller.listener.names": "CONTROLLER", "broker.session.timeout.ms": 30_000 };
  await using controller = await startController({
    config: {
      ...config,
      "process.roles": "controller",
      "node.id": 100,
      listeners: "CONTROLLER://127.0.0.1:0",
    },
  });
  const [open, secured] = [`127.0.0.1:${await freePort()}`, `127.0.0.1:${await freePort()}`];
  await using _broker = await startBroker({
    config: {
      ...config,
      "process.roles": "broker",
      "controller.quorum.bootstrap.servers": `127.0.0.1:${controller.port}`,
      listeners: `PLAINTEXT://${open},SASL_PLAINTEXT://${secured}`,
      "listener.security.protocol.map":
        "PLAINTEXT:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
      "sasl.enabled.mechanisms": mechanism,
    },
  });
  await using operator = new Kafka({ bootstrapServers: open });
  await operator
    .admin()
    .alterUserScramCredentials([{ user: "ann", mechanism, password: "secret" }]);
  await until("the user on the broker", 30_000, () =>
    operator.admin().describeUserScramCredentials(["ann"]),
  );
  await using ann = new Kafka({
    bootstrapServers: secured,
    sasl: { mechanism, username: "ann", password: "secret" },
  });
  assert.deepEqual(await ann.admin().listTopics(), []);
});
