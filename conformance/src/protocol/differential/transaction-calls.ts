import { addOffsetsToTxnCall } from "@naru/protocol/messages/add-offsets-to-txn";
import { addPartitionsToTxnCall } from "@naru/protocol/messages/add-partitions-to-txn";
import { describeTransactionsCall } from "@naru/protocol/messages/describe-transactions";
import { endTxnCall } from "@naru/protocol/messages/end-txn";
import { findCoordinatorCall } from "@naru/protocol/messages/find-coordinator";
import { listTransactionsCall } from "@naru/protocol/messages/list-transactions";
import { offsetFetchCall } from "@naru/protocol/messages/offset-fetch";
import { txnOffsetCommitCall } from "@naru/protocol/messages/txn-offset-commit";
import { writeTxnMarkersCall } from "@naru/protocol/messages/write-txn-markers";

/** Codecs of the APIs that transactional producers and transaction tools use. */
export const transactionCalls = {
  findCoordinator: findCoordinatorCall,
  addPartitions: addPartitionsToTxnCall,
  addOffsets: addOffsetsToTxnCall,
  commitOffsets: txnOffsetCommitCall,
  end: endTxnCall,
  writeMarkers: writeTxnMarkersCall,
  describe: describeTransactionsCall,
  list: listTransactionsCall,
  fetchOffsets: offsetFetchCall,
} as const;
