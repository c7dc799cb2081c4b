import type { ApiVersionsResponse } from "@naru/protocol/messages/api-versions";
import { checkReactions } from "./check-reactions.ts";
import type { Scenario } from "./error-rig.ts";
import { table } from "./producer-table.ts";

const record = { topic: "t", value: "v" };
const group = { groupId: "g", memberId: "", generationId: -1, groupInstanceId: null };

/** With known metadata, so that any Metadata request is a reaction. */
const idempotent: Scenario = {
  async start({ kafka }) {
    const producer = kafka.producer();
    await producer.partitionsFor("t");
    return () => producer.send(record);
  },
};

function transactional({ isInitialized }: { isInitialized: boolean }): Scenario {
  return {
    // Without transaction.version 2, the client sends every transaction API.
    handle: (request) =>
      request.api === "ApiVersions"
        ? request.handle(request.body, (response) => ({
            ...(response as ApiVersionsResponse),
            finalizedFeatures: [],
          }))
        : request.handle(),
    async start({ kafka, sim }) {
      const producer = kafka.producer({ transactionalId: "tx" });
      const operation = async (): Promise<void> => {
        await using tx = await producer.beginTransaction();
        await tx.send(record).catch(() => {});
        void tx.sendOffsets([{ topic: "t", partition: 0, offset: 1 }], group);
        await tx.commit();
      };

      if (isInitialized) await operation();
      await sim.clock.after(1_000);
      return operation;
    },
  };
}

const running = transactional({ isInitialized: true });

checkReactions(table, {
  "Produce (idempotent)": idempotent,
  "InitProducerId (idempotent)": idempotent,
  "Produce (transactional)": running,
  "InitProducerId (transactional)": transactional({ isInitialized: false }),
  AddPartitionsToTxn: running,
  AddOffsetsToTxn: running,
  TxnOffsetCommit: running,
  "EndTxn (commit)": running,
});
