import assert from "node:assert/strict";
import { test } from "node:test";
import { TopicMetrics } from "./topic-metrics.ts";

test("the fetch count includes idle partitions, also after their topic is deleted", () => {
  const metrics = new TopicMetrics();
  const topic = { name: "orders", id: "1" };
  const family = metrics.families().find(({ name }) => name.includes("totalfetch"))!;
  const counts = () =>
    [...(family.read() as Iterable<readonly unknown[]>)].map(([, count]) => count);

  metrics.countersOf(topic).startIdling({ session: { fetchCount: 7 }, sinceFetchCount: 2 });
  assert.deepEqual(counts(), [5, 5]);

  metrics.remove(topic);
  assert.deepEqual(counts(), [5]);
});
