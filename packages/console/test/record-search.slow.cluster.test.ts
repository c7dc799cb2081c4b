// Record search over real sockets and worker threads, including oversized and malformed input.
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import { after, test } from "node:test";
import { startBroker } from "@naru/broker";
import { Kafka, type ProducerRecord } from "@naru/client";
import { startConsole } from "@naru/console";
import { silentLogger } from "@naru/runtime";
import { ConsoleClient } from "@naru/harness/console/console-client";
import { freePort } from "@naru/harness/ports";
import { slow } from "@naru/harness/test-size";

const HUGE = 104_000_000;
const registered: Record<string, object> = {
  "/schemas/ids/1": {
    schema: '{"type":"record","name":"R","fields":[{"name":"city","type":"City"}]}',
    references: [{ subject: "a/b", version: 2 }],
  },
  "/subjects/a%2Fb/versions/2?deleted=true": {
    schema: '{"type":"enum","name":"City","symbols":["Oslo","Seoul"]}',
  },
  "/schemas/ids/2": {
    schemaType: "PROTOBUF",
    schema: 'syntax = "proto3"; message R { string city = 1; }',
  },
  "/schemas/ids/3": { schemaType: "JSON", schema: "{}" },
};
const registry = createServer(({ url = "", headers }, response) => {
  const found =
    headers.authorization === `Basic ${btoa("me:SECRET")}` ? registered[url] : undefined;
  response.writeHead(found === undefined ? 404 : 200).end(JSON.stringify(found));
});
const registryPort = await freePort();
await once(registry.listen(registryPort, "127.0.0.1"), "listening");
const broker = await startBroker({
  memory: true,
  config: { "message.max.bytes": HUGE, "offsets.topic.num.partitions": 1 },
});
const kafka = new Kafka({ bootstrapServers: broker.bootstrapServers, logger: silentLogger });
const running = await startConsole(kafka, {
  listen: "localhost:0",
  schemaRegistry: `http://me:SECRET@127.0.0.1:${registryPort}`,
});
const page = new ConsoleClient(running.url);
after(async () => {
  for (const each of [running, kafka, broker, registry]) await each[Symbol.asyncDispose]();
});

async function fill(
  topic: string,
  records: Omit<ProducerRecord, "topic">[],
  compressionType: "none" | "gzip" = "none",
): Promise<void> {
  await kafka.admin().createTopic({ name: topic, numPartitions: 3 });
  await using producer = kafka.producer({
    maxRequestSize: HUGE,
    bufferMemory: 2 * HUGE,
    compressionType,
  });
  await producer.send(records.map((record) => ({ topic, partition: 0, ...record })));
}

async function allPages(search: Parameters<ConsoleClient["search"]>[0]): Promise<number[]> {
  const { values, rest } = await page.search(search);
  return [
    ...values.map((value) => Number.parseInt(value!, 10)),
    ...(rest.length > 0 ? await allPages({ ...search, rest }) : []),
  ];
}

const numbers = Array.from({ length: 400 }, (_, number) => number);

test(
  "pages are merged by timestamp across partitions, starting from either end, an offset or a time",
  slow,
  async () => {
    const startMs = Date.now() - 1_000;
    await fill(
      "paged",
      numbers.map((number) => ({
        partition: (number % 7) % 3,
        timestamp: startMs + number,
        value: String(number).padEnd(3_000),
      })),
    );
    assert.deepEqual(await allPages({ topic: "paged", from: "oldest" }), numbers);
    assert.deepEqual(await allPages({ topic: "paged" }), numbers.toReversed());
    assert.deepEqual(
      await allPages({ topic: "paged", filter: "7" }),
      numbers.filter((number) => String(number).includes("7")).reverse(),
    );
    assert.deepEqual(
      await allPages({ topic: "paged", from: "time", at: startMs + 398 }),
      [398, 399],
    );
    assert.deepEqual(
      await allPages({ topic: "paged", from: "offset", at: 112, partition: "1" }),
      [393, 396],
    );
  },
);

test("pages neither skip nor repeat records when timestamps are out of order", slow, async () => {
  await fill(
    "jumbled",
    numbers.map((number) => ({
      partition: number % 3,
      timestamp: Date.now() - ((number * 7_919) % 1_009),
      value: String(number),
    })),
    "gzip",
  );
  for (const from of ["newest", "oldest"] as const)
    assert.deepEqual(
      (await allPages({ topic: "jumbled", from })).sort((a, b) => a - b),
      numbers,
    );
});

test("text search covers key, value and headers, and CEL filters use Kafbat UI's field names", async () => {
  await fill("cities", [
    { key: '{"id":7}', value: '{"city":"Seoul","n":5}', headers: { trace: "a.c" } },
    { key: "SEOUL", value: null },
    { value: "abc 서울" },
  ]);
  const offsetsOf = async (filter: string, mode: "text" | "cel"): Promise<string> =>
    (await page.search({ topic: "cities", from: "oldest", mode, filter })).records
      .map(({ offset }) => offset)
      .join();
  for (const [text, offsets] of Object.entries({ seoul: "0,1", trace: "0", "a.c": "0", 서울: "2" }))
    assert.equal(await offsetsOf(text, "text"), offsets, text);
  const expressions = {
    'record.value.city == "Seoul" && record.value.n == 5 && record.key.id > 6': "0",
    'record.headers["trace"] == "a.c" && record.headers.size() == 1': "0",
    "!has(record.valueAsText)": "1",
    "!has(record.value)": "1",
    "record.value == null": "1",
    "record.valueAsText == null": "1",
    "record.value != null && record.offset < 3": "0,2",
    'record.keyAsText.matches("^S") || record.value.contains("서울")': "1,2",
    "record.partition == 0 && record.offset % 2 == 0 && record.timestampMs > 0": "0,2",
  };
  for (const [expression, offsets] of Object.entries(expressions))
    assert.equal(await offsetsOf(expression, "cel"), offsets, expression);
});

test("text search matches JSON-escaped characters, and CEL filters match JSON null", async () => {
  await fill("escaped", [
    { value: String.raw`{"city":"\uC11C\uc6b8 \"a\/b\"","name":null}` },
    { value: '{"name":"Sam"}' },
  ]);
  for (const search of [
    { filter: '서울 "a/b"' },
    { mode: "cel", filter: "record.value.name == null" },
  ] as const) {
    const { records } = await page.search({ topic: "escaped", ...search });
    assert.deepEqual(
      records.map(({ offset }) => offset),
      [0],
      search.filter,
    );
  }
});

test("records are decoded with registry schemas, and undecodable data is shown with the error", async () => {
  const hexes = [
    "000000000102",
    "0000000002000a0553656f756c",
    `0000000003${Buffer.from('{"city":"Seoul"}').toString("hex")}`,
    "000000000902",
    "61ff62",
    "000000000000002a",
  ];
  await fill(
    "typed",
    hexes.map((hex) => ({ value: Buffer.from(hex, "hex") })),
  );
  const found = await page.search({
    topic: "typed",
    from: "oldest",
    mode: "cel",
    filter: 'record.value.city == "Seoul"',
  });
  assert.deepEqual(
    found.records.map(({ value }) => value!.format),
    ["avro", "protobuf", "json"],
  );
  const { records } = await page.search({ topic: "typed", from: "offset", at: 3 });
  assert.deepEqual(
    records.map(({ value }) => [value!.text, value!.fault]),
    [
      [
        "000000000902",
        `Cannot fetch schema 9. The schema registry at http://127.0.0.1:${registryPort} returned ` +
          "status 404 without JSON for GET /schemas/ids/9. Check the URL and the credentials.",
      ],
      ["61ff62", "The data is not valid UTF-8."],
      ["42", undefined],
    ],
  );
  await page.post("produceAgain", { topic: "typed", partition: 0, offset: 0 });
  assert.equal((await page.search({ topic: "typed", valueFormat: "hex" })).values[0], hexes[0]);
});

test("records of aborted and open transactions are marked, and internal topics are decoded", async () => {
  await fill("deals", []);
  const producer = kafka.producer({ transactionalId: "dealer" });
  for (const end of ["abort", "commit", undefined] as const) {
    const open = await producer.beginTransaction();
    await open.send({ topic: "deals", partition: 0, value: "x" });
    if (end !== undefined) await open[end]();
  }
  assert.deepEqual(
    (await page.search({ topic: "deals" })).records.map(({ transaction }) => transaction),
    ["open", null, "aborted"],
  );
  await kafka.admin().alterConsumerGroupOffsets("g", [{ topic: "deals", partition: 0, offset: 3 }]);
  assert.match(
    (
      await page.search({
        topic: "__consumer_offsets",
        mode: "cel",
        filter: 'record.key.group == "g"',
      })
    ).values[0]!,
    /"offset":3/,
  );
  assert.match(
    (await page.search({ topic: "__transaction_state", filter: "dealer" })).values[0]!,
    /"deals"/,
  );
  const plan = await page.query("resetPlan", {
    group: "g",
    partition: "0",
    to: "shift",
    value: -9,
  });
  assert.partialDeepStrictEqual(plan, [
    { topic: "deals", partition: 0, committed: 3, offset: 0, endOffset: 5 },
  ]);
});

test("the records of __share_group_state are decoded", async () => {
  await kafka.admin().createTopic({ name: "jobs" });
  await kafka
    .admin()
    .alterShareGroupOffsets("decoded", [{ topic: "jobs", partition: 0, startOffset: 3 }]);
  const { values } = await page.search({
    topic: "__share_group_state",
    mode: "cel",
    filter: 'record.key.groupId == "decoded"',
  });
  assert.match(values[0]!, /"startOffset":3/);
});

test(
  "a 100 MB value and a million headers are truncated, and a decompression bomb is skipped",
  slow,
  async () => {
    const value = Buffer.alloc(100_000_000, "a");
    await fill("large", [
      { value },
      {
        partition: 1,
        value: "x",
        headers: Array.from({ length: 1_000_000 }, () => ["h", ""] as const),
      },
    ]);
    const large = (await page.query("record", { topic: "large", partition: 0, offset: 0 })).value!;
    assert.deepEqual([large.bytes, large.text.length, large.isCut], [value.length, 262_144, true]);
    const { headers, headerCount } = await page.query("record", {
      topic: "large",
      partition: 1,
      offset: 0,
    });
    assert.deepEqual([headers.length, headerCount], [1_000, 1_000_000]);
    await fill("bomb", [{ value }], "gzip");
    await kafka.producer().send({ topic: "bomb", partition: 0, value: "after" });
    const { values, text } = await page.search({ topic: "bomb" });
    assert.deepEqual(values, ["after"]);
    assert.match(text, /^Partition 0: record batch at offset 0 .*67108864/);
  },
);

test("a search reads the first 16 MiB of a value", slow, async () => {
  const endingAt = (length: number) => ({ value: "needle".padStart(length, "a") });
  await fill("long", [endingAt(2 ** 24), endingAt(2 ** 24 + 1)]);
  const { records } = await page.search({ topic: "long", mode: "text", filter: "needle" });
  assert.deepEqual(
    records.map(({ offset }) => offset),
    [0],
  );
});

test(
  "an aborted search frees its slot and worker thread, even during catastrophic backtracking",
  slow,
  async () => {
    await fill("slow", [{ value: `${"a".repeat(64)}!` }]);
    const endless = { mode: "cel", filter: 'record.valueAsText.matches("(a+)+$")' };
    for (const search of [
      endless,
      endless,
      ...Array.from({ length: 20 }, () => ({ from: "live" })),
    ]) {
      const leaving = new AbortController();
      await page.post("records", { topic: "slow", ...search }, leaving.signal);
      await running.monitor.refresh();
      leaving.abort();
    }
    assert.equal((await page.search({ topic: "slow" })).values.length, 1);
  },
);
