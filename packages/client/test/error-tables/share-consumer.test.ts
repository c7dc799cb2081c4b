import type { InterceptedRequest } from "@naru/broker/tools";
import { codeOf, EMPTY_BYTES, type ErrorName } from "@naru/protocol";
import type { ShareAcknowledgeRequest } from "@naru/protocol/messages/share-acknowledge";
import { checkReactions } from "./check-reactions.ts";
import type { Scenario } from "./error-rig.ts";
import { table } from "./share-consumer-table.ts";

/** The id of the topic in the running test. An incremental request does not contain it. */
let topicId = "";

/** A consumer that is idle for a while, and then reads and accepts a new record. */
function working(idleMs: number, { ignoresPollError = false } = {}): Scenario {
  return {
    async start({ kafka, helperClient }) {
      const set = { "share.auto.offset.reset": "earliest" };
      await helperClient.admin().incrementalAlterConfigs([{ type: "group", name: "g", set }]);
      const producer = helperClient.producer();
      const consumer = kafka.shareConsumer({ groupId: "g", topics: ["t"] });
      const work = async (timeoutMs: number): Promise<void> => {
        const idle = consumer.poll({ timeoutMs });
        await (ignoresPollError ? idle.catch(() => {}) : idle);

        const { offset } = await producer.send({ topic: "t", value: "v" });
        while ((await consumer.poll()).at(-1)?.offset !== offset);
        await consumer.commit();
      };

      await work(1_000);
      return () => work(idleMs);
    },
    handle(request) {
      if (request.api === "ShareFetch")
        topicId = (request.body as ShareAcknowledgeRequest).topics[0]?.topicId ?? topicId;
      return request.handle();
    },
  };
}

/** Advances the session without acquiring or acknowledging a record, and fails the partition. */
function failPartition(request: InterceptedRequest, error: ErrorName): unknown {
  const partition = {
    partitionIndex: 0,
    errorCode: codeOf(error),
    acknowledgeErrorCode: 0,
    currentLeader: { leaderId: -1, leaderEpoch: -1 },
    records: EMPTY_BYTES,
    acquiredRecords: [],
  };
  const empty = { ...(request.body as object), topics: [], maxWaitMs: 0, maxRecords: 0 };
  return request.handle(empty, (response: object) => ({
    ...response,
    responses: [{ topicId, partitions: [partition] }],
  }));
}

checkReactions(table, {
  ShareGroupHeartbeat: { ...working(11_000), lookup: "FindCoordinator" },
  "ShareFetch (top level)": working(1_000),
  "ShareFetch (partition)": { ...working(1_000), fail: failPartition },
  // An error that ends the session fails both the commit and the next poll.
  "ShareAcknowledge (top level)": working(1_000, { ignoresPollError: true }),
  "ShareAcknowledge (partition)": { ...working(1_000), fail: failPartition },
});
