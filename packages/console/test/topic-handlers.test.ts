import assert from "node:assert/strict";
import { test } from "node:test";
import { INTERNAL_TOPICS } from "@naru/client/tools";
import { withConsole } from "./handlers.fixture.ts";
import {
  addPartitions,
  configureTopic,
  createTopic,
  deleteTopic,
  emptyTopic,
  overview,
  topic,
  topics,
} from "../src/handlers/topics.ts";

function namesOf(rows: readonly { readonly name: string }[]): string[] {
  return rows.map(({ name }) => name);
}

test("a topic is deleted only if the confirmation matches its name", () =>
  withConsole(async ({ admin, request }) => {
    for (const typed of [undefined, "Orders", "refunds"])
      await assert.rejects(deleteTopic(await request({ topic: "orders", typed })), { status: 400 });

    await deleteTopic(await request({ topic: "refunds", typed: "refunds" }));
    assert.deepEqual(namesOf(await admin.listTopics()).toSorted(), ["audit", "orders"]);
    await assert.rejects(topic(await request({ topic: "refunds" })), { status: 404 });
  }));

test("no action destroys the state of an internal topic", () =>
  withConsole(async ({ request }) => {
    for (const name of INTERNAL_TOPICS.keys()) {
      const fields = { topic: name, typed: name, partitions: 70, key: "cleanup.policy" };
      for (const handle of [deleteTopic, emptyTopic, addPartitions, createTopic])
        await assert.rejects(handle(await request(fields)), { status: 403 });
      for (const value of ["delete", "compact,delete", "", null])
        await assert.rejects(configureTopic(await request({ ...fields, value })), { status: 403 });
    }
  }));

test("an internal topic can be created as compacted, tuned and repaired", () =>
  withConsole(async ({ admin, request }) => {
    const name = "_schemas";
    const configs = [{ name: "cleanup.policy", value: "compact" }];
    await assert.rejects(createTopic(await request({ topic: name, partitions: 2, configs })), {
      status: 403,
    });
    await createTopic(await request({ topic: name, partitions: 1, configs }));
    const resource = { type: "topic", name } as const;
    await admin.incrementalAlterConfigs([{ ...resource, set: { "cleanup.policy": "delete" } }]);

    await configureTopic(await request({ topic: name, key: "cleanup.policy", value: "compact" }));
    await configureTopic(await request({ topic: name, key: "segment.ms", value: "8000" }));
    await configureTopic(await request({ topic: name, key: "segment.ms", value: null }));
    const [described] = await admin.describeConfigs([resource]);
    assert.equal(described!.entries.get("cleanup.policy")?.value, "compact");
  }));

test("a topic is created and extended, and a null value resets only its own configuration key", () =>
  withConsole(async ({ admin, request }) => {
    const keys = ["flush.ms", "retention.ms", "segment.ms"];
    const configs = keys.map((name) => ({ name, value: "7000" }));
    await createTopic(await request({ topic: "new", partitions: 3, configs }));
    await addPartitions(await request({ topic: "new", partitions: 5 }));
    await configureTopic(await request({ topic: "new", key: "retention.ms", value: null }));
    await configureTopic(await request({ topic: "new", key: "segment.ms", value: "8000" }));

    const [described] = await admin.describeConfigs([{ type: "topic", name: "new" }]);
    const values = keys.map((key) => described!.entries.get(key)?.value);
    assert.deepEqual(values, ["7000", "604800000", "8000"]);
    assert.equal((await admin.describeTopics(["new"]))[0]!.partitions.length, 5);
  }));

test("the topic list is filtered, sorted and limited", () =>
  withConsole(async ({ admin, request }) => {
    await admin.createTopic({ name: "_schemas" });

    for (const [fields, total, names] of [
      [{}, 3, ["audit", "orders", "refunds"]],
      [{ search: "R" }, 2, ["orders", "refunds"]],
      [{ sort: "lag" }, 3, ["orders", "refunds", "audit"]],
      [{ sort: "bytes" }, 3, ["orders", "refunds", "audit"]],
      [{ sort: "records", limit: 1 }, 3, ["refunds"]],
      [{ internal: "on", limit: 2 }, 5, ["__consumer_offsets", "_schemas"]],
    ] as const) {
      const found = await topics(await request({ limit: 9, ...fields }));
      assert.deepEqual([found.total, namesOf(found.rows)], [total, names]);
    }
  }));

test("a topic's row excludes deleted records, and shows the largest lag of its groups", () =>
  withConsole(async ({ admin, request }) => {
    const offsets = [0, 1].map((partition) => ({ topic: "orders", partition, offset: 6 }));
    await admin.alterConsumerGroupOffsets("mail", offsets);

    const { row, partitions, readers } = await topic(await request({ topic: "orders" }));
    assert.deepEqual(row, {
      name: "orders",
      partitions: 2,
      replicas: 1,
      leaderless: 0,
      underReplicated: 0,
      records: 14,
      bytes: partitions[0]!.bytes! + partitions[1]!.bytes!,
      inPerSecond: 0,
      readers: 2,
      lag: 10,
      unread: 10,
    });
    assert.deepEqual(readers.map(({ groupId }) => groupId).toSorted(), ["mail", "shop"]);

    const unread = await topic(await request({ topic: "audit" }));
    assert.deepEqual([unread.readers, unread.row.readers, unread.row.lag], [[], 0, null]);
  }));

test("the overview excludes internal topics", () =>
  withConsole(async ({ request }) => {
    const found = overview(await request());

    assert.partialDeepStrictEqual(found, {
      topics: 3,
      partitions: 7,
      groups: 1,
      unread: 13,
      worstGroups: [{ groupId: "shop" }],
    });
    assert.deepEqual(namesOf(found.busiestTopics), ["refunds", "orders", "audit"]);
    assert.deepEqual(found.ailingTopics, []);
  }));

test("the overview ranks topics by their produce rate before their size", () =>
  withConsole(async ({ kafka, request }) => {
    await kafka.runtime.clock.after(60_000);
    await kafka
      .producer()
      .sendAll(["audit", "orders", "orders"].map((name) => ({ topic: name, value: "x" })));
    await kafka.runtime.clock.after(20_000);

    const { busiestTopics, inPerSecond } = overview(await request());
    assert.deepEqual(namesOf(busiestTopics), ["orders", "audit", "refunds"]);
    assert.equal(Math.round(inPerSecond * 60), 3);
  }));

test("the overview lists leaderless topics before under-replicated topics", (t) =>
  withConsole(async ({ request }) => {
    const faults: Record<string, object> = {
      audit: { replicas: [1, 2] },
      refunds: { leaderId: -1 },
    };
    const call = await request();
    const found = ["audit", "orders", "refunds"].map((name) => call.view.topic(name)!);
    for (const { name, logs } of found) Object.assign(logs[0]!.view, faults[name]);
    t.mock.method(call.view, "topics", () => found);

    assert.deepEqual(namesOf(overview(call).ailingTopics), ["refunds", "audit"]);
  }));

test("the overview lists eight groups, and excludes abandoned groups from the unread count", (t) =>
  withConsole(async ({ request }) => {
    const call = await request();
    const shop = call.view.summaries()[0]!;
    const abandoned = Array.from({ length: 10 }, () => ({ ...shop, health: "abandoned" }));
    t.mock.method(call.view, "summaries", () => [shop, ...abandoned]);

    const { groups, worstGroups, unread } = overview(call);
    assert.deepEqual([groups, worstGroups.length, unread], [11, 8, 13]);
  }));

test("a topic is emptied only if the confirmation matches its name", () =>
  withConsole(async ({ request }) => {
    const recordCount = async () => (await topic(await request({ topic: "orders" }))).row.records;

    await assert.rejects(emptyTopic(await request({ topic: "orders" })), { status: 400 });
    assert.equal(await recordCount(), 14);

    await emptyTopic(await request({ topic: "orders", typed: "orders" }));
    assert.equal(await recordCount(), 0);
  }));
