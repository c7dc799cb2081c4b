import assert from "node:assert/strict";
import { Kafka } from "@naru/client";
import { apacheKafkaMissing, newerKafkaVersion } from "@naru/harness/apache-kafka/installation";
import { startKafka } from "@naru/harness/apache-kafka/server";
import { startNaru } from "@naru/harness/brokers/naru";
import { freePort } from "@naru/harness/ports";
import { shareBrokerSettings, ShareQueue, type ShareScenario } from "@naru/harness/share-queue";
import { silentLogger } from "@naru/runtime";
import {
  createsTopic,
  deadLetters,
  deadLetterScenarios,
  DLQ_ENABLE_KEY,
  deadLetterLine,
  reject,
  DLQ_TOPIC_KEY,
} from "../../../packages/broker/test/dead-letter-scenarios.ts";
import { SkipError, type Suite } from "../runner/suite.ts";

const [KAFKA_ID, NARU_ID] = [1, 2];
const settings = {
  ...shareBrokerSettings,
  "share.coordinator.state.topic.num.partitions": "1",
  "group.share.min.heartbeat.interval.ms": "200",
  "group.share.heartbeat.interval.ms": "200",
};

/**
 * Checks that Naru and Apache Kafka write the same dead letters, also to each other's partitions.
 */
export const shareDeadLetters: Suite = {
  name: "share-dead-letters",
  about: `dead-letter topics of share groups, compared with Apache Kafka ${newerKafkaVersion}`,
  targets: ["naru"],
  needs: [],
  checkLimitMs: 120_000,
  async run({ check }) {
    const missing = await apacheKafkaMissing(newerKafkaVersion);
    if (missing !== undefined) throw new SkipError(missing);
    const [port, controllerPort] = [await freePort(), await freePort()];
    const controller = `127.0.0.1:${controllerPort}`;
    const quorum = {
      "controller.listener.names": "CONTROLLER",
      "controller.quorum.bootstrap.servers": controller,
    };
    const listeners = `PLAINTEXT://127.0.0.1:${port},CONTROLLER://${controller}`;
    await using kafka = await startKafka({
      port,
      version: newerKafkaVersion,
      format: "--release-version 4.3 --feature share.version=2 --feature streams.version=0".split(
        " ",
      ),
      settings: { ...settings, ...quorum, listeners },
    });
    await using naru = await startNaru({ settings });
    const upgrade = { name: "share.version", level: 2, type: "upgrade" } as const;
    await runScenario(naru, "", (queue) => queue.kafka.admin().updateFeatures([upgrade]));

    const compare = (title: string, name: string, scenario: ShareScenario): Promise<void[]> =>
      Promise.all([
        check(`Naru: ${title}`, () => runScenario(naru, name, scenario)),
        check(`Kafka: ${title}`, () => runScenario(kafka, name, scenario)),
      ]);
    // The first scenario runs alone, so that no lock is held while internal topics are created.
    const [first, ...rest] = Object.entries(deadLetterScenarios);
    await compare(first![0], "first", first![1]);
    await Promise.all(rest.map(([title, run], index) => compare(title, `queue${index}`, run)));
    await compare("the topic is created if the brokers allow it", "created", createsTopic);

    const role = { "process.roles": "broker", "node.id": String(NARU_ID) };
    await using _joined = await startNaru({ settings: { ...settings, ...quorum, ...role } });
    await Promise.all([
      check("Naru writes to a partition that Kafka leads", () =>
        runScenario(kafka, "from-naru", (queue) => checkAcrossBrokers(queue, [NARU_ID, KAFKA_ID])),
      ),
      check("Kafka writes to a partition that Naru leads", () =>
        runScenario(kafka, "from-kafka", (queue) => checkAcrossBrokers(queue, [KAFKA_ID, NARU_ID])),
      ),
    ]);
  },
};

async function runScenario(broker: { bootstrap: string }, name: string, scenario: ShareScenario) {
  const kafka = new Kafka({ bootstrapServers: broker.bootstrap, logger: silentLogger });
  await using queue = new ShareQueue(name, kafka);
  await scenario(queue);
}

async function checkAcrossBrokers(queue: ShareQueue, [from, to]: [number, number]): Promise<void> {
  const { name } = queue;
  const admin = queue.kafka.admin();
  const set = { "share.auto.offset.reset": "earliest", [DLQ_TOPIC_KEY]: `dlq.${name}` };
  await admin.incrementalAlterConfigs([{ type: "group", name, set }]);
  const configs = { [DLQ_ENABLE_KEY]: "true" };
  await admin.createTopic({ name: `dlq.${name}`, replicasAssignments: [[to]], configs });
  await admin.createTopic({ name, replicasAssignments: [[from]] });
  await queue.send(["a"]);
  await reject(queue, 1);
  await queue.untilDrained();
  assert.deepEqual(await deadLetters(queue), [deadLetterLine(queue, "0 null=null")]);
}
