import assert from "node:assert/strict";
import { Kafka } from "@naru/client";
import { startKafka } from "@naru/harness/apache-kafka/server";
import { apacheKafka } from "@naru/harness/prerequisites";
import { silentLogger } from "@naru/runtime";
import { bothTargets, type Suite } from "../runner/suite.ts";
import { BothTools } from "./parity/both-tools.ts";

const settings = {
  "offsets.topic.num.partitions": "1",
  "share.coordinator.state.topic.num.partitions": "1",
  "share.coordinator.state.topic.replication.factor": "1",
  "share.coordinator.state.topic.min.isr": "1",
  "group.share.min.heartbeat.interval.ms": "200",
  "group.share.heartbeat.interval.ms": "200",
};

/** Commands that leave the state unchanged. The group `busy` has a member, and `idle` has none. */
const queries = [
  "--list --state stable",
  "--describe --all-groups",
  "--describe --all-groups --verbose",
  "--describe --all-groups --members",
  "--describe --group busy --members --verbose",
  "--describe --all-groups --state",
  "--describe --group busy --state --verbose",
  "--describe --group missing",
  "--delete --group busy",
  "--delete --group missing",
  "--delete-offsets --group busy --topic jobs",
  "--delete-offsets --group idle --topic missing",
  "--reset-offsets --group idle --all-topics --to-latest --dry-run",
  "--reset-offsets --group idle --topic jobs:0 --to-datetime 2099-01-01T00:00:00.000 --dry-run",
  "--reset-offsets --group idle --topic jobs --to-latest",
];

/** Commands that create, use and delete a group, each with a pattern for its expected output. */
const lifecycle = [
  ["kafka-share-groups", "--reset-offsets --topic jobs --to-earliest --execute", /jobs +0 +0/],
  [
    "kafka-console-share-consumer",
    "--topic jobs --max-messages 3 --formatter-property print.delivery=true",
    /^(Delivery:1\t.\n){3}$/,
  ],
  ["kafka-share-groups", "--describe", /jobs +0 +\d +0\n/],
  ["kafka-share-groups", "--delete-offsets --topic jobs", /Successful/],
  ["kafka-share-groups", "--describe", /no offset information/],
  ["kafka-share-groups", "--delete", /was successful/],
] as const;

/** Runs Kafka's share group tools and Naru's scripts against the same broker. */
export const shareToolParity: Suite = {
  name: "share-tool-parity",
  about:
    "kafka-share-groups.sh and kafka-console-share-consumer.sh print the same as Kafka's tools",
  targets: bothTargets,
  needs: [apacheKafka],
  async run({ target, check }) {
    // The harness's default storage format predates share groups.
    await using broker = await (target.name === "naru"
      ? target.start({ settings })
      : startKafka({ settings, format: [] }));
    using tools = new BothTools(broker);
    await using kafka = new Kafka({ bootstrapServers: broker.bootstrap, logger: silentLogger });
    await createGroups(kafka);
    for (const query of queries)
      await check(query, () => tools.assertSameOutput("kafka-share-groups", query.split(" ")));
    await check("a group with members is not reset", async () => {
      const args = "--reset-offsets --group busy --topic jobs --to-latest --execute".split(" ");
      const expected = await tools.runKafkaInNewJvm("kafka-share-groups", args);
      for (const { code, stderr } of [expected, await tools.runNaru("kafka-share-groups", args)]) {
        assert.equal(code, 1);
        assert.match(stderr, /Share group 'busy' is not empty/);
      }
    });
    for (const [tool, line, expected] of lifecycle) {
      await check(`${tool} ${line}`, async () => {
        const kafkaResult = await tools.runKafka(tool, `--group java ${line}`.split(" "));
        const actual = await tools.runNaru(tool, `--group naru ${line}`.split(" "));
        assert.match(kafkaResult.stdout, expected);
        assert.deepEqual(
          [actual.code, actual.stdout.replaceAll("naru", "java")],
          [kafkaResult.code, kafkaResult.stdout],
        );
      });
    }
  },
};

async function createGroups(kafka: Kafka): Promise<void> {
  const [admin, topic] = [kafka.admin(), "jobs"];
  await admin.createTopic({ name: topic });
  await kafka.producer().send(["a", "b", "c"].map((value) => ({ topic, value })));
  for (const groupId of ["busy", "idle"])
    await admin.alterShareGroupOffsets(groupId, [{ topic, partition: 0, startOffset: 0 }]);
  const consumer = kafka.shareConsumer({ groupId: "busy", topics: [topic] });
  await consumer.accept(await consumer.poll({ maxRecords: 1, timeoutMs: 30_000 }));
}
