import { apis, errorByCode, type ErrorName } from "@naru/protocol";
import { addPartitionsToTxnCall } from "@naru/protocol/messages/add-partitions-to-txn";
import type { AddOrVerifyRequest } from "../coordinator/transaction/add-partitions.ts";
import { TRANSACTION_TOPIC } from "../metadata/internal-topics.ts";
import type { MetadataImage } from "../metadata/metadata-image.ts";
import type { OtherBrokers } from "./other-brokers.ts";

// Inter-broker requests require version 4 or later (KIP-890).
const addPartitionsCall = {
  ...addPartitionsToTxnCall,
  api: { ...apis.AddPartitionsToTxn, minVersion: 4 },
};

/** Sends AddPartitionsToTxn to a remote transaction coordinator, to add or verify partitions. */
export async function addPartitionsRemotely(
  { otherBrokers, image }: { readonly otherBrokers: OtherBrokers; readonly image: MetadataImage },
  coordinatorPartition: number,
  request: AddOrVerifyRequest,
): Promise<readonly ErrorName[]> {
  const { partitions } = request;
  const topic = image.topics.byName(TRANSACTION_TOPIC);
  const leader = topic?.partitions.get(coordinatorPartition)?.leader ?? -1;
  if (leader < 0) return partitions.map(() => "COORDINATOR_NOT_AVAILABLE");

  try {
    const { transactionalId, producerId, producerEpoch, verifyOnly } = request;
    const topics = partitions.map(({ topic: name, partition }) => ({
      name,
      partitions: [partition],
    }));
    const transaction = { transactionalId, producerId, producerEpoch, verifyOnly, topics };
    const response = await otherBrokers.request(leader, addPartitionsCall, {
      transactions: [transaction],
    });

    const results = new Map(
      (response.resultsByTransaction[0]?.topicResults ?? []).flatMap(
        ({ name, resultsByPartition }) =>
          resultsByPartition.map((each) => [
            `${name}-${each.partitionIndex}`,
            errorByCode(each.partitionErrorCode),
          ]),
      ),
    );
    const topLevelError = response.errorCode === 0 ? undefined : errorByCode(response.errorCode);
    return partitions.map(
      ({ topic: name, partition }) =>
        topLevelError ?? results.get(`${name}-${partition}`) ?? "UNKNOWN_SERVER_ERROR",
    );
  } catch {
    return partitions.map(() => "NETWORK_EXCEPTION");
  }
}
