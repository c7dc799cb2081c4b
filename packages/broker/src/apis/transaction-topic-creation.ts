import { TRANSACTION_TOPIC } from "../metadata/internal-topics.ts";
import type { CoordinatorTopic } from "./coordinator-topic-creation.ts";

/** `__transaction_state`, created for the first transactional id. */
export const transactionTopic: CoordinatorTopic = {
  name: TRANSACTION_TOPIC,
  dependentFeatures: "transactions",
  replicationFactorKey: "transaction.state.log.replication.factor",
  numPartitions: (config) => config.transactionStateLogNumPartitions,
  replicationFactor: (config) => config.transactionStateLogReplicationFactor,
  configs: (config) => ({
    // An unclean leader could have lost decisions about transactions, so none may be elected.
    "unclean.leader.election.enable": "false",
    "compression.type": "uncompressed",
    "cleanup.policy": "compact",
    "min.insync.replicas": String(config.transactionStateLogMinIsr),
    "segment.bytes": String(config.transactionStateLogSegmentBytes),
  }),
};
