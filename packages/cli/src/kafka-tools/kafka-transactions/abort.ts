import type { AbortTransactionSpec, PublicAdmin, TopicPartition } from "@naru/client/tools";
import type { ProtocolError } from "@naru/protocol";
import { nameOf } from "../../name-of.ts";
import type { ToolOptions } from "./parse.ts";
import { ToolError, withFailureContext } from "./report.ts";

/** Runs `abort`. Prints nothing on success. */
export async function abort(admin: PublicAdmin, options: ToolOptions): Promise<void> {
  const topicPartition = {
    topic: options.text("topic") ?? "",
    partition: options.number("partition") ?? 0,
  };
  const startOffset = options.number("start-offset");
  const spec =
    startOffset === undefined
      ? specOfFlags(topicPartition, options)
      : await specOfPartition(admin, topicPartition, startOffset);
  const text =
    `AbortTransactionSpec(topicPartition=${nameOf(topicPartition)}, producerId=${spec.exactProducerId ?? spec.producerId}, ` +
    `producerEpoch=${spec.producerEpoch}, coordinatorEpoch=${spec.coordinatorEpoch})`;
  await withFailureContext(
    `Failed to abort transaction ${text}`,
    () => admin.abortTransaction(spec),
    (error) => `WriteTxnMarkers request with ${text} failed ${reasonOf(error, spec)}`,
  );
}

function specOfFlags(topicPartition: TopicPartition, options: ToolOptions): AbortTransactionSpec {
  const producerId = options.number("producer-id");
  if (producerId === undefined) {
    throw new ToolError(
      "The transaction to abort must be identified either with --start-offset (for brokers on 3.0 or above) " +
        "or with --producer-id, --producer-epoch, and --coordinator-epoch (for older brokers)",
    );
  }

  const producerEpoch = options.number("producer-epoch");
  if (producerEpoch === undefined)
    throw new ToolError("Missing required argument --producer-epoch");

  const coordinatorEpoch = options.number("coordinator-epoch");
  if (coordinatorEpoch === undefined) {
    throw new ToolError("Missing required argument --coordinator-epoch");
  }

  return {
    ...topicPartition,
    producerId,
    producerEpoch,
    coordinatorEpoch: Math.max(0, coordinatorEpoch),
  };
}

async function specOfPartition(
  admin: PublicAdmin,
  topicPartition: TopicPartition,
  startOffset: number,
): Promise<AbortTransactionSpec> {
  const found = await withFailureContext(
    `Failed to validate producer state for partition ${nameOf(topicPartition)}`,
    () => admin.describeProducers([topicPartition]),
  );

  const producer = found
    .flatMap(({ producers }) => producers)
    .find(({ transactionStartOffset }) => transactionStartOffset === startOffset);
  if (producer === undefined) {
    throw new ToolError(
      `Could not find any open transactions starting at offset ${startOffset} on partition ${nameOf(topicPartition)}`,
    );
  }

  const { producerId, exactProducerId, producerEpoch, coordinatorEpoch } = producer;
  // The coordinator epoch is -1 until the first marker is written. Use 0, the lowest valid epoch.
  return {
    ...topicPartition,
    producerId,
    exactProducerId,
    producerEpoch,
    coordinatorEpoch: Math.max(0, coordinatorEpoch),
  };
}

function reasonOf({ code }: ProtocolError, { coordinatorEpoch }: AbortTransactionSpec): string {
  switch (code) {
    case "INVALID_PRODUCER_EPOCH":
      return "due an invalid producer epoch";
    case "TRANSACTION_COORDINATOR_FENCED":
      return `since the provided coordinator epoch ${coordinatorEpoch} has been fenced by the active coordinator`;
    case "CLUSTER_AUTHORIZATION_FAILED":
      return "due to cluster authorization error";
    default:
      return `due to unexpected error: ${code}`;
  }
}
