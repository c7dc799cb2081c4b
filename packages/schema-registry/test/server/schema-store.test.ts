import assert from "node:assert/strict";
import type { Kafka } from "@naru/client";
import { seedsOfTest } from "@naru/harness/seed";
import { bySize } from "@naru/harness/test-size";
import { RegistryState } from "../../src/store/registry-state.ts";
import { versionRecord, type SchemaRecord } from "../../src/store/schema-records.ts";
import { SchemaStore } from "../../src/store/schema-store.ts";
import { avroRecordBody, registryTest, SimulatedRegistry } from "./simulated-registry.ts";

const topic = "_schemas";
const REGISTER = "POST /subjects/s/versions";
const stored = (subject: string, id: number): SchemaRecord =>
  versionRecord({
    ...avroRecordBody(subject),
    schemaType: "AVRO",
    subject,
    version: 1,
    id,
    deleted: false,
  });

/** Reads all records, including aborted ones, as a registry without transactions does. */
async function readUncommitted(kafka: Kafka): Promise<SchemaRecord[]> {
  await using consumer = kafka.consumer({
    topics: [topic],
    autoOffsetReset: "earliest",
    isolationLevel: "read_uncommitted",
  });
  const records = await consumer.poll({ timeoutMs: 10_000 });
  return records.map(({ key, value }) => ({ key: String(key), value: value && String(value) }));
}

function replayed(records: Iterable<SchemaRecord>): RegistryState {
  const state = new RegistryState();
  for (const each of records) state.replay(each);
  return state;
}

registryTest("records are written in Confluent's format", async (r) => {
  await r.expect(REGISTER, {}, { schema: '"int"' });
  await r.expect("PUT /config", {}, { compatibility: "FULL" });
  await r.expect("PUT /mode/s", {}, { mode: "READONLY" });
  assert.deepEqual((await readUncommitted(r.kafka)).flatMap(Object.values), [
    '{"keytype":"SCHEMA","subject":"s","version":1,"magic":1}',
    '{"subject":"s","version":1,"id":1,"schema":"\\"int\\"","deleted":false}',
    '{"keytype":"CONFIG","magic":0}',
    '{"compatibilityLevel":"FULL"}',
    '{"keytype":"MODE","subject":"s","magic":0}',
    '{"subject":"s","mode":"READONLY"}',
  ]);
});

registryTest(
  "records of other registries are replayed, and invalid ones are skipped",
  async (r) => {
    await r.kafka.producer().send(
      [
        { key: '{"keytype":"NOOP","magic":0}', value: null },
        { key: "not JSON", value: "" },
        {
          key: '{"subject":null,"keytype":"CONFIG","seq":1}',
          value: '{"compatibilityLevel":"FULL"}',
        },
        stored(":.prod:a", 1),
        stored("a", 1),
        stored("duplicate", 1),
        stored("b", 2),
        stored("c", 3),
        ...["b", "c"].map((subject) => ({
          key: `{"keytype":"DELETE_SUBJECT","subject":"${subject}"}`,
          value: '{"version":1}',
        })),
        { key: '{"keytype":"CLEAR_SUBJECT","subject":"c"}', value: "{}" },
      ].map((each) => ({ ...each, topic })),
    );
    await r.expect("GET /config", { compatibilityLevel: "FULL" });
    await r.expect("GET /subjects", ["a"]);
    await r.expect("GET /subjects?deleted=true", ["a", "b"]);
    await r.expect(REGISTER, { id: 4 }, avroRecordBody("R"));
  },
);

registryTest(
  "compaction neither frees a deleted id nor revives a record whose key is encoded differently",
  async (r) => {
    await r.kafka.producer().send({
      ...stored("a", 9),
      topic,
      key: '{"subject":"a","version":1,"magic":0,"keytype":"SCHEMA"}',
    });
    for (const query of ["", "?permanent=true"]) await r.expect(`DELETE /subjects/a${query}`, [1]);
    const latest = new Map((await readUncommitted(r.kafka)).map((each) => [each.key, each]));
    const state = replayed([...latest.values()].filter(({ value }) => value !== null));
    assert.deepEqual([state.maxId, state.subjects()], [9, []]);
  },
);

registryTest("a write fences a stalled writer and undoes its uncommitted records", async (r) => {
  const stalled = await r.kafka
    .producer({ transactionalId: "naru-schema-registry-_schemas" })
    .beginTransaction();
  await stalled.send({ ...stored("lost", 1), topic });
  await r.rejects("GET /schemas/ids/1", 40403);
  await r.expect(REGISTER, { id: 2 }, avroRecordBody("R"));
  await assert.rejects(stalled.commit(), { code: "PRODUCER_FENCED" });
  assert.deepEqual(replayed(await readUncommitted(r.kafka)).subjects(), ["s"]);
});

registryTest("a write is recomputed if earlier records become visible late", async (r) => {
  const earlier = await r.kafka.producer({ transactionalId: "other" }).beginTransaction();
  await earlier.send({ ...stored("a", 1), topic });
  const registering = r.expect(REGISTER, { id: 2 }, avroRecordBody("R"));
  await r.kafka.runtime.clock.after(5_000);
  await earlier.commit();
  await registering;
});

registryTest(
  "without Kafka, known schemas are served and unknown ones are a server error",
  async (r, cluster) => {
    await r.expect(REGISTER, {}, avroRecordBody("R", "a"));
    cluster.disconnect(["clients"], [1]);
    await r.expect("GET /schemas/ids/1", avroRecordBody("R", "a"));
    await r.rejects("GET /schemas/ids/2", 50001);
    await r.rejects(REGISTER, 50002, avroRecordBody("R"));
    await cluster.heal();
    await r.kafka.runtime.clock.after(60_000);
    await r.rejects("GET /schemas/ids/9", 40403);
    await r.expect(REGISTER, { version: 2 }, avroRecordBody("R"));
  },
);

registryTest("instances that fence each other complete every write", async (r, cluster) => {
  const instances = [r, await SimulatedRegistry.start(cluster, "other")];
  const register = (index: number): Promise<void> =>
    instances[index % 2]!.expect(REGISTER, {}, { schema: `{"type":"int","n":${index}}` });
  for (let index = 0; index < 4; index += 1) await register(index);
  await Promise.all(Array.from({ length: 20 }, (_, index) => register(index)));
  await r.expect("GET /subjects/s/versions/latest", { version: 20 });
});

registryTest("the ids of skipped records are not reused", async (r) => {
  const skipped = [
    stored(":.prod:a", 10),
    { ...stored("b", 20), key: "not JSON" },
    { ...stored("c", 30), value: '{"id":30,"schemaType":"XML","schema":"<c/>"}' },
  ];
  for (const [index, each] of skipped.entries()) {
    const id = 10 * (index + 1);
    await r.kafka.producer().send({ ...each, topic });
    await r.expect(`POST /subjects/s${id}/versions`, { id: id + 1 }, avroRecordBody(`R${id}`));
    await r.rejects(`GET /schemas/ids/${id}`, 40403);
  }
});

registryTest("the GUID is stored if earlier releases would compute a different one", async (r) => {
  const { guid } = await r.send(REGISTER, { schema: '"int"', metadata: {} });
  const { md5 } = JSON.parse((await readUncommitted(r.kafka))[0]!.value!) as { md5: string };
  assert.equal(Buffer.from(md5, "base64").toString("hex"), String(guid).replaceAll("-", ""));
});

registryTest("an instance stops writing if its topic is recreated", async (r, cluster) => {
  await r.expect(REGISTER, {}, avroRecordBody("R", "a"));
  await r.kafka.admin().deleteTopic(topic);
  await r.kafka.runtime.clock.after(2_000);
  const other = await SimulatedRegistry.start(cluster, "other");
  await other.expect(REGISTER, { id: 1 }, avroRecordBody("Other"));
  await r.rejects(REGISTER, 50001, avroRecordBody("R"));
});

registryTest("a topic with retention or several partitions is rejected", async (r, cluster) => {
  await cluster.createTopic("deleting", { numPartitions: 1 });
  await cluster.createTopic("wide", { numPartitions: 2 });
  await assert.rejects(SchemaStore.open(r.kafka, "deleting"), /Set cleanup.policy=compact/);
  await assert.rejects(SchemaStore.open(r.kafka, "wide"), /exactly one/);
});

registryTest(
  "a new partition leader with a stale high watermark does not hide a schema",
  async (r, cluster) => {
    await r.kafka.producer().send({ ...stored("R", 1), topic });
    // The followers never learn the last high watermark, and cannot fetch from the next leader.
    for (const id of [1, 2, 3]) cluster.disconnect([id], [(id % 3) + 1]);
    await (await cluster.leader(topic, 0)).kill();
    const healed = r.kafka.runtime.clock.after(30_000).then(() => cluster.heal());
    const fresh = await SimulatedRegistry.start(cluster, "fresh");
    await fresh.expect("GET /schemas/ids/1", avroRecordBody("R"));
    await healed;
  },
  { brokers: 3 },
);

for (const seed of seedsOfTest({ first: 1, count: bySize({ small: 1, medium: 1, large: 3 }) })) {
  registryTest(
    `acknowledged schemas survive crashes of registries and brokers (seed ${seed})`,
    async (observer, cluster) => {
      const { clock, random } = observer.kafka.runtime;
      const instances = await Promise.all(
        ["a", "b"].map((name) => SimulatedRegistry.start(cluster, name)),
      );
      const acknowledged: { name: string; id: number }[] = [];
      const stop = new AbortController();
      const writers = [0, 1, 2, 3].map(async (writer) => {
        for (let index = 0; !stop.signal.aborted; index += 1) {
          const name = `R${writer}_${index}`;
          const request = instances[writer % 2]!.send(
            `POST /subjects/${name}/versions`,
            avroRecordBody(name),
          );
          const id = (await Promise.race([request, clock.after(5_000)]))?.["id"];
          if (typeof id === "number") acknowledged.push({ name, id });
          await clock.after(random.integer(200));
        }
      });
      for (let round = 0; round < 4; round += 1) {
        await clock.after(random.integer(2_000));
        instances[round % 2]!.kill();
        instances[round % 2] = await SimulatedRegistry.start(cluster, `restart-${round}`);
        const broker =
          round % 2 === 0 ? await cluster.leader(topic, 0) : cluster.brokers[random.integer(3)]!;
        await broker.kill();
        await broker.start();
      }
      stop.abort();
      await Promise.all(writers);
      assert.ok(acknowledged.length > 10);
      const fresh = await SimulatedRegistry.start(cluster, "fresh");
      for (const { name, id } of acknowledged)
        await fresh.expect(`GET /schemas/ids/${id}`, avroRecordBody(name));
    },
    { brokers: 3, seed },
  );
}

for (const [api, error, expected] of [
  ["Fetch", "KAFKA_STORAGE_ERROR", /^.*cannot read.*\nWriting.*\nReading _schemas: recovered/],
  ["Produce", "INVALID_PRODUCER_EPOCH", /^Writing to _schemas failed.*\n.*recovered\.$/],
] as const) {
  registryTest(`a lasting ${api} failure and its recovery are logged`, async (r, cluster) => {
    const { clock } = r.kafka.runtime;
    const fault = cluster.failNext({ api, error, times: Infinity });
    const response = r.send("POST /subjects/s/versions", avroRecordBody("R"));
    await clock.after(20_000);
    fault.clear();
    await Promise.all([response, clock.after(10_000)]);

    assert.match(r.warnings.filter((line) => !line.startsWith("producer")).join("\n"), expected);
  });
}
