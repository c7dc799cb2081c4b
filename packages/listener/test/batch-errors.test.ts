// Goal: a record leaves its partition, or is skipped, only after it has failed alone or through
// `batch.fail`.
import assert from "node:assert/strict";
import { test } from "node:test";
import { Hold, KafkaListeners, type BatchHandler, type ListenerOptions } from "@naru/listener";
import { withQueue } from "./share-cluster.ts";

class ConnectionError extends Error {}

const VALUES = ["a", "b", "bad", "c", "d"];

/** Returns the records that were skipped or forwarded out of the source topic. */
async function removedBy(options: ListenerOptions, handler: BatchHandler): Promise<string[]> {
  const removed: string[] = [];
  await withQueue(async (queue) => {
    await queue.create(VALUES);
    const consumer = options.groupType === "share" ? {} : { autoOffsetReset: "earliest" };
    const all = { groupId: "jobs", consumer, ...options, batch: true } as { batch: true };
    const listener = new KafkaListeners(queue.kafka).listen(
      "jobs",
      all,
      async (messages, batch) => {
        await queue.sleep(10);
        return handler(messages, batch);
      },
    );
    for (const event of ["retried", "dead"] as const) {
      listener.on(event, ({ record, topic }) => {
        if (record.topic === "jobs" && (event === "dead" || topic !== undefined))
          removed.push(String(record.value));
      });
    }

    await listener.start();
    await queue.sleep(10_000);
  });
  return removed;
}

const kinds: Record<string, ListenerOptions> = {
  "partition order": {},
  "key order": { ordering: "key", concurrency: 2 },
  "a share group": { groupType: "share" },
  transactions: { transactional: true },
};
const policies: Record<string, ListenerOptions> = {
  "one attempt": { retry: { attempts: 1 } },
  "retry topics": { retryableTopic: {} },
};

for (const [kind, kindOptions] of Object.entries(kinds)) {
  for (const [policy, policyOptions] of Object.entries(policies)) {
    test(`with ${kind} and ${policy}, a batch that throws loses only its bad record`, async () => {
      const saved: string[] = [];
      const removed = await removedBy({ ...kindOptions, ...policyOptions }, (messages) => {
        if (messages.includes("bad")) throw new Error("a row violates a constraint");
        saved.push(...messages);
      });

      assert.deepEqual([removed, saved.toSorted()], [["bad"], ["a", "b", "c", "d"]]);
    });
  }
}

test("error filters see the error of a record that fails alone", async () => {
  const attempts: number[] = [];
  const retryableTopic = { include: [ConnectionError] };
  const removed = await removedBy({ retryableTopic }, (messages, { records }) => {
    if (!messages.includes("bad")) return;
    if (messages.length === 1) attempts.push(records[0]!.attempt);
    if (attempts.length < 2) throw new ConnectionError();
  });

  assert.deepEqual([removed, attempts], [["bad"], [1, 2]]);
});

for (const ordering of ["partition", "key"] as const) {
  test(`with ${ordering} order, a Hold forwards every record of its batch`, async () => {
    const removed = await removedBy({ ordering, retryableTopic: {} }, (messages) => {
      if (messages.length > 1) throw new Hold();
    });

    assert.deepEqual(removed, VALUES);
  });
}

test("key-ordered records share a batch again after a temporary error", async () => {
  const sizes: number[] = [];
  await removedBy({ ordering: "key", retryableTopic: {} }, (messages) => {
    if (sizes.push(messages.length) === 1) throw new ConnectionError();
  });

  assert.deepEqual(sizes, [5, 1, 2, 2]);
});
