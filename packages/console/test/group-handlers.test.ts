import assert from "node:assert/strict";
import { test } from "node:test";
import { encodeOffsetMetadata } from "@naru/client/parts";
import { slow } from "@naru/harness/test-size";
import type { LagHistory } from "@naru/monitor/words";
import type { RecordLocation } from "../src/api.ts";
import {
  deleteGroup,
  group,
  groups,
  history,
  resetOffsets,
  resetPlan,
} from "../src/handlers/groups.ts";
import { withConsole } from "./handlers.fixture.ts";

const COMMITTED = "orders-0@5 orders-1@1 refunds-0@17";

function textOf(offsets: readonly RecordLocation[]): string {
  return offsets
    .map(({ topic, partition, offset }) => `${topic}-${partition}@${offset}`)
    .toSorted()
    .join(" ");
}

test("a reset preview covers only the selected partitions, and commits nothing", () =>
  withConsole(async ({ admin, request }) => {
    const preview = async (fields: object) =>
      resetPlan(await request({ group: "shop", value: 0, ...fields }));
    for (const [fields, planned] of [
      [{ to: "earliest" }, "orders-0@2 orders-1@0 refunds-0@0"],
      [{ to: "latest", topic: "orders" }, "orders-0@9 orders-1@7"],
      [{ to: "shift", value: -2, partition: "0" }, "orders-0@3 refunds-0@15"],
      [{ to: "offset", value: 8, topic: "orders" }, "orders-0@8 orders-1@7"],
      [{ to: "time", value: 3_500, partition: "1" }, "orders-1@4"],
    ] as const)
      assert.equal(textOf(await preview(fields)), planned);

    await assert.rejects(preview({ partition: "2" }), { status: 404 });
    await assert.rejects(preview({ to: "offset", value: 21 }), { status: 400 });
    assert.equal(textOf(await admin.listConsumerGroupOffsets("shop")), COMMITTED);
  }));

test("a reset commits only the given offsets, and only if the group has no members", () =>
  withConsole(async ({ kafka, admin, request }) => {
    const reset = await request({
      group: "shop",
      offsets: [{ topic: "orders", partition: 1, offset: 6 }],
    });
    const consumer = kafka.consumer({
      groupId: "shop",
      topics: ["orders"],
      enableAutoCommit: false,
    });
    await consumer[Symbol.asyncIterator]().next();
    await assert.rejects(resetOffsets(reset), { status: 409 });

    await consumer.close();
    await resetOffsets(reset);
    assert.equal(
      textOf(await admin.listConsumerGroupOffsets("shop")),
      "orders-0@5 orders-1@6 refunds-0@17",
    );
  }));

test("a reset keeps completed records only if its preview did, and rejects an outdated preview", () =>
  withConsole(async ({ admin, request }) => {
    const done = [{ from: 4, to: 9 }];
    const preview = async (fields: object) => {
      const commit = { topic: "refunds", partition: 0, offset: 0 };
      await admin.alterConsumerGroupOffsets("keys", [
        { ...commit, metadata: encodeOffsetMetadata(0, done) },
      ]);
      return resetPlan(await request({ group: "keys", value: 1, ...fields }));
    };

    for (const [to, metadata] of [
      ["earliest", ""],
      ["shift", encodeOffsetMetadata(1, done)],
    ]) {
      const reset = await request({ group: "keys", offsets: await preview({ to }) });
      await resetOffsets(reset);
      assert.partialDeepStrictEqual(await admin.listConsumerGroupOffsets("keys"), [{ metadata }]);
      if (to === "shift") await assert.rejects(resetOffsets(reset), { status: 409 });
    }
  }));

test("a reset of a share group moves its start offset", () =>
  withConsole(async ({ admin, request }) => {
    const topicPartition = { topic: "refunds", partition: 0 };
    await admin.alterShareGroupOffsets("workers", [{ ...topicPartition, startOffset: 11 }]);

    const offsets = await resetPlan(await request({ group: "workers", to: "shift", value: 3 }));
    assert.partialDeepStrictEqual(offsets, [
      { ...topicPartition, committed: 11, endOffset: 20, offset: 14 },
    ]);

    await resetOffsets(await request({ group: "workers", offsets }));
    assert.partialDeepStrictEqual(await admin.listShareGroupOffsets("workers"), [
      { ...topicPartition, startOffset: 14 },
    ]);
  }));

test("a group and its history are limited to the caller's permissions", () =>
  withConsole(async ({ request }) => {
    const sight = { groups: new Set(["shop"]), topics: new Set(["orders"]) };
    const fields = { group: "shop", spanMs: 60_000 };
    const allowed = await request({ ...fields, topic: "orders" }, sight);
    assert.equal(group(allowed).groupId, "shop");
    assert.equal(history(allowed).points.at(-1)?.lag, 10);

    for (const topic of ["", "refunds"]) {
      const denied = await request({ ...fields, topic }, sight);
      assert.throws(() => history(denied), { status: 403 });
    }

    const hidden = await request(fields, { ...sight, groups: new Set() });
    for (const handle of [group, history]) assert.throws(() => handle(hidden), { status: 404 });
  }));

test("history averages the known rates of the trailing minute", (t) =>
  withConsole(async ({ request }) => {
    const rows = [
      { timeMs: 0, inPerSecond: null, mean: null },
      { timeMs: 20_000, inPerSecond: 2, mean: 2 },
      { timeMs: 40_000, inPerSecond: 10, mean: 6 },
      { timeMs: 60_000, inPerSecond: 3, mean: 5 },
      { timeMs: 80_000, inPerSecond: 8, mean: 7 },
      { timeMs: 120_000, inPerSecond: 0, mean: 4 },
    ];
    const call = await request({ group: "shop", spanMs: 180_000 });
    const point = history(call).points[0]!;
    const points = rows.map(({ timeMs, inPerSecond }) => ({ ...point, timeMs, inPerSecond }));
    t.mock.method(call.monitor, "history", (): LagHistory => ({ stepMs: 20_000, points }));

    assert.deepEqual(
      history(call).points.map(({ inPerSecond }) => inPerSecond),
      rows.map(({ mean }) => mean),
    );
  }));

test("a group is deleted only after confirmation, and while it has no members", () =>
  withConsole(async ({ kafka, request }) => {
    const remove = async (typed: string) => deleteGroup(await request({ group: "shop", typed }));
    await assert.rejects(remove("Shop"), { status: 400 });

    const consumer = kafka.consumer({ groupId: "shop", topics: ["orders"] });
    await consumer.poll();
    await assert.rejects(remove("shop"), { status: 409 });

    await consumer.close();
    await remove("shop");
    assert.deepEqual((await request()).view.summaries(), []);
    await assert.rejects(remove("shop"), { status: 404 });
  }));

test("a group that alerts precedes a finished one, and a partial view hides its alert", slow, () =>
  withConsole(async ({ kafka, admin, request }) => {
    await admin.alterConsumerGroupOffsets("stuck", [
      { topic: "refunds", partition: 0, offset: 19 },
    ]);
    await using member = kafka.consumer({
      groupId: "stuck",
      topics: ["refunds"],
      enableAutoCommit: false,
      maxPollIntervalMs: 3_600_000,
      fetchMaxWaitMs: 25_000,
    });
    await member.poll({ timeoutMs: 10_000 });
    await kafka.runtime.clock.after(8 * 60_000);

    const rows = groups(await request());
    assert.deepEqual(
      rows.map(({ groupId, health, alert }) => `${groupId} ${health} ${alert?.state}`),
      ["stuck stalled firing", "shop down withinLimit"],
    );

    const sight = { groups: new Set(["stuck"]), topics: new Set(["orders"]) };
    assert.equal(group(await request({ group: "stuck" }, sight)).alert, undefined);
  }),
);
