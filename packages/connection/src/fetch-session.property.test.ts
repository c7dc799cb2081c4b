import assert from "node:assert/strict";
import { test } from "node:test";
import type { FetchResponse } from "@naru/protocol/messages/fetch";
import * as fc from "fast-check";
import { FetchSession } from "./fetch-session.ts";

const position = fc.record({
  topic: fc.constantFrom("a", "b"),
  partition: fc.nat(1),
  offset: fc.nat(1),
});
const keyOf = ({ topic, partition }: { topic?: string | undefined; partition: number }) =>
  `${topic}-${partition}`;

test("incremental fetches keep the broker's session in sync, and omit unchanged partitions", async () => {
  const requests = fc.array(fc.uniqueArray(position, { selector: keyOf }), { size: "medium" });
  const property = fc.property(requests, fc.boolean(), (all, hasTopicIds) => {
    const session = new FetchSession();
    const broker = new Map<string, number>();
    for (const wanted of all) {
      const { topics, forgottenTopicsData = [] } = session.next(
        wanted.map(({ topic, partition, offset }) => ({
          topic,
          topicId: hasTopicIds ? topic : "AAAAAAAAAAAAAAAAAAAAAA",
          draft: { partition, fetchOffset: offset, partitionMaxBytes: 1 },
        })),
      );
      session.answered({ sessionId: 1 } as FetchResponse);
      for (const { topic, partitions } of topics) {
        for (const { partition, fetchOffset } of partitions) {
          assert.notEqual(broker.get(keyOf({ topic, partition })), fetchOffset);
          broker.set(keyOf({ topic, partition }), fetchOffset);
        }
      }
      for (const { topic, partitions } of forgottenTopicsData) {
        for (const partition of partitions) assert.ok(broker.delete(keyOf({ topic, partition })));
      }
      assert.deepEqual(broker, new Map(wanted.map((each) => [keyOf(each), each.offset])));
    }
  });
  await fc.assert(property, { seed: 1 });
});
