// Runs each command that deletes or resets, and compares all topics and offsets before and after.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Kafka, type Admin } from "@naru/client";
import { encodeOffsetMetadata } from "@naru/client/parts";
import { silentLogger } from "@naru/runtime";
import { CommandRig } from "../command.fixture.ts";

/** Partition 10 of "in" has 9 records, and "mid" has 6. The group "busy" has a member. */
async function fill(kafka: Kafka): Promise<void> {
  const admin = kafka.admin();
  const input = { topic: "in", partition: 10 };
  const middle = { topic: "mid", partition: 0 };
  const others = ["mid", "app-a-changelog", "app-b-repartition"].map((name) => ({ name }));
  await admin.createTopics([{ name: "in", numPartitions: 12 }, ...others]);
  await kafka
    .producer()
    .send(
      Array.from({ length: 15 }, (_, index) => ({ ...(index < 9 ? input : middle), value: "" })),
    );

  await admin.alterConsumerGroupOffsets("app", [
    { ...input, offset: 7 },
    { ...middle, offset: 2 },
  ]);
  await admin.alterConsumerGroupOffsets("busy", [{ ...middle, offset: 3 }]);
  await admin.alterShareGroupOffsets("jobs", [
    { ...input, startOffset: 5 },
    { ...middle, startOffset: 1 },
  ]);
  await kafka
    .consumer({ groupId: "busy", topics: ["mid"], enableAutoCommit: false })
    .poll({ timeoutMs: 10_000 });
}

/** Returns the topics, the groups, and each offset above 0 as "group/topic=offset". */
async function factsOf(admin: Admin): Promise<Set<string>> {
  const facts = new Set((await admin.listTopics()).map(({ name }) => name));
  for (const { groupId, type } of await admin.listGroups()) {
    facts.add(groupId);
    const offsets =
      type === "share"
        ? (await admin.listShareGroupOffsets(groupId)).map((each) => ({
            ...each,
            offset: each.startOffset,
          }))
        : await admin.listConsumerGroupOffsets(groupId);
    for (const { topic, offset } of offsets)
      if (offset > 0) facts.add(`${groupId}/${topic}=${offset}`);
  }
  return facts;
}

const SHARE = "kafka-share-groups --group jobs";
const RESET = "kafka-streams-application-reset --application-id app";
const INTERNAL = "-app-a-changelog -app-b-repartition";

const cases: [command: string, changes: string, prints: RegExp, code?: number][] = [
  ["group reset-offsets app --topic in:10,11 --to 4", "-app/in=7 +app/in=4", /^in +10 +7 +4$/m],
  ["group reset-offsets busy --to 4", "", /it has active members/, 1],
  ["group delete busy app", "-app -app/in=7 -app/mid=2", /Deleted group app[^]*busy/, 1],
  [`${SHARE} --delete`, "-jobs -jobs/in=5 -jobs/mid=1", /\('jobs'\) was successful/],
  [
    `${SHARE} --delete-offsets --topic x --topic in`,
    "-jobs/in=5",
    /^\nTOPIC.*\nin +Successful *\nx +Error: \w+ /,
    1,
  ],
  ["kafka-share-groups --group x --delete-offsets --topic in", "", /^\nError: .*\n\nTOPIC/, 1],
  ["kafka-share-groups --group x --delete", "", /not a share group/, 1],
  ["kafka-share-groups --group x --describe", "", /^\nError: Executing/, 1],
  [
    "kafka-share-groups --group x --reset-offsets --all-topics --to-latest --dry-run",
    "",
    /GROUP/,
    1,
  ],
  [
    "kafka-consumer-groups --group x --reset-offsets --all-topics --to-latest --execute",
    "",
    /GROUP/,
    1,
  ],
  [
    "kafka-consumer-groups --group busy --group app --reset-offsets --all-topics --to-earliest --execute",
    "-app/in=7 -app/mid=2",
    /'busy' is inactive/,
    1,
  ],
  ["streams reset app --dry-run", "", /^in would be read from the beginning/m],
  ["streams reset app", `${INTERNAL} -app/in=7 -app/mid=2`, /app-a-changelog was deleted/],
  [
    `${RESET} --internal-topics app-a-changelog`,
    "-app-a-changelog",
    /^No input .*\nDeleting specified .*\nDone.\n$/,
  ],
  [
    `${RESET} --input-topics in --to-latest`,
    `${INTERNAL} -app/in=7 +app/in=9`,
    /^Reset-offsets .*\[in\]\nFollowing input topics offsets .*\n(Topic: in .*\n){12}Done/,
  ],
  [
    `${RESET} --intermediate-topics mid,x`,
    `${INTERNAL} -app/mid=2 +app/mid=6`,
    /^Seek-to-end .*\n.*not found.*\nTopic: x\n.*reset to end .*\nTopic: mid\nDone/,
    1,
  ],
  [
    `${RESET} --input-topics in --intermediate-topics mid --dry-run`,
    "",
    /^-+Dry run[^]*Partition: 10 Offset: 0/,
  ],
  [`${RESET} --to-latest --to-earliest`, "", /can't be used with/, 1],
];

for (const [command, changes, prints, code = 0] of cases) {
  test(`${command} changes ${changes || "nothing"}`, async () => {
    const rig = await CommandRig.start({
      "offsets.topic.num.partitions": 1,
      "share.coordinator.state.topic.num.partitions": 1,
    });
    const bootstrapServers = "localhost:9092";
    const kafka = new Kafka({ bootstrapServers, runtime: rig.sim, logger: silentLogger });
    await rig.sim.run(fill(kafka));
    const before = await rig.sim.run(factsOf(kafka.admin()));

    const [name, ...args] = `${command} --bootstrap-server ${bootstrapServers}`.split(" ");
    const result = await (name!.startsWith("kafka-")
      ? rig.kafkaTool(name as never, args.join(" "))
      : rig.line(command));

    const after = await rig.sim.run(factsOf(kafka.admin()));
    const removed = [...before]
      .filter((fact) => !after.has(fact))
      .map((fact) => `-${fact}`)
      .toSorted();
    const added = [...after].filter((fact) => !before.has(fact)).map((fact) => `+${fact}`);
    assert.equal([...removed, ...added].join(" "), changes);
    assert.match(result.out + result.err, prints);
    assert.equal(result.code, code);
  });
}

for (const command of [
  "group reset-offsets app --topic in:10 --to +1",
  "kafka-consumer-groups --group app --reset-offsets --topic in:10 --shift-by 1 --execute",
]) {
  test(`${command} keeps the completed records`, async () => {
    const rig = await CommandRig.start({ "offsets.topic.num.partitions": 1 });
    const bootstrapServers = "localhost:9092";
    const admin = new Kafka({ bootstrapServers, runtime: rig.sim, logger: silentLogger }).admin();
    await rig.line("topic create in --partitions 11");
    await rig.line("produce in --partition 10", "x\n".repeat(9));
    const done = [{ from: 5, to: 8 }];
    const commit = {
      topic: "in",
      partition: 10,
      offset: 2,
      metadata: encodeOffsetMetadata(2, done),
    };
    await rig.sim.run(admin.alterConsumerGroupOffsets("app", [commit]));

    const [name, ...args] = `${command} --bootstrap-server ${bootstrapServers}`.split(" ");
    await (name === "group" ? rig.line(command) : rig.kafkaTool(name as never, args));
    assert.partialDeepStrictEqual(await rig.sim.run(admin.listConsumerGroupOffsets("app")), [
      { offset: 3, metadata: encodeOffsetMetadata(3, done) },
    ]);
  });
}

test("a reset that fails for one partition exits with 1, and prints the others", async () => {
  // The metadata gains a digit with the offset, and then exceeds the broker's limit.
  const metadata = encodeOffsetMetadata(9, [{ from: 11, to: 12 }]);
  const rig = await CommandRig.start({
    "offsets.topic.num.partitions": 1,
    "offset.metadata.max.bytes": metadata.length,
  });
  const options = { bootstrapServers: "localhost:9092", runtime: rig.sim, logger: silentLogger };
  await rig.line("topic create a b --partitions 1");
  for (const topic of ["a", "b"]) await rig.line(`produce ${topic}`, "x\n".repeat(12));
  const offsets = [
    { topic: "a", partition: 0, offset: 9, metadata },
    { topic: "b", partition: 0, offset: 3 },
  ];
  await rig.sim.run(new Kafka(options).admin().alterConsumerGroupOffsets("app", offsets));

  assert.deepEqual(await rig.line("group reset-offsets app --to +1 --json"), {
    code: 1,
    out: '[{"topic":"b","partition":0,"oldOffset":3,"offset":4}]\n',
    err:
      "a-0: the records that a listener has completed after offset 10 stay completed. " +
      "To repeat them, reset to that offset again.\n" +
      "a-0 was not reset: the broker returned OFFSET_METADATA_TOO_LARGE.",
  });
});

for (const [to, offsets, isKept] of [
  ["--to 4", [2, 9], false],
  ["--to 4", [2, 4], true],
  ["--to 2", [2, 2], false],
  ["--to +1", [2, 9], true],
] as const) {
  test(`a reset ${to} from ${offsets.join(" and ")} ${isKept ? "keeps" : "repeats"} the completed records`, async () => {
    const rig = await CommandRig.start({ "offsets.topic.num.partitions": 1 });
    const options = { bootstrapServers: "localhost:9092", runtime: rig.sim, logger: silentLogger };
    const admin = new Kafka(options).admin();
    await rig.line("topic create in --partitions 2");
    for (const partition of [0, 1])
      await rig.line(`produce in --partition ${partition}`, "x\n".repeat(9));
    const metadata = encodeOffsetMetadata(2, [{ from: 5, to: 8 }]);
    await rig.sim.run(
      admin.alterConsumerGroupOffsets("app", [
        { topic: "in", partition: 0, offset: offsets[0], metadata },
        { topic: "in", partition: 1, offset: offsets[1] },
      ]),
    );

    const { err } = await rig.line(`group reset-offsets app ${to}`);

    const [blocked] = await rig.sim.run(admin.listConsumerGroupOffsets("app"));
    assert.deepEqual([blocked!.metadata !== "", /stay completed/.test(err)], [isKept, isKept]);
  });
}
