import { until } from "@naru/harness/waiting";
import type { BrokerSide } from "./broker-side.ts";
import type { BrokerPair } from "./broker-pair.ts";
import { transactionCalls } from "./transaction-calls.ts";

export const GROUP_KEY_TYPE = 0;
export const TRANSACTION_KEY_TYPE = 1;
const READY_LIMIT_MS = 20_000;
/** COORDINATOR_LOAD_IN_PROGRESS, COORDINATOR_NOT_AVAILABLE and NOT_COORDINATOR. */
const NOT_READY_CODES = new Set([14, 15, 16]);

/** Waits until both brokers have written the markers, to avoid CONCURRENT_TRANSACTIONS errors. */
export async function untilMarkersWritten(
  pair: BrokerPair,
  transactionalId: string,
): Promise<void> {
  for (const side of pair.sides) {
    await until(`${transactionalId} has ended`, READY_LIMIT_MS, async () => {
      const request = { transactionalIds: [transactionalId] };
      const response = await side.connection.response(transactionCalls.describe, 0, request);
      const state = response.transactionStates[0]!.transactionState;
      return state.startsWith("Prepare") ? undefined : true;
    });
  }
}

/** Waits until the coordinator has loaded. The first FindCoordinator request creates its topic. */
export async function untilCoordinated(
  side: BrokerSide,
  keyType: number,
  key: string,
): Promise<void> {
  await until(`${key} is coordinated`, READY_LIMIT_MS, async () => {
    const request = { keyType, coordinatorKeys: [key] };
    const response = await side.connection.response(transactionCalls.findCoordinator, 4, request);
    if (response.coordinators[0]!.errorCode !== 0) return undefined;
    if (keyType === GROUP_KEY_TYPE) {
      const groups = [{ groupId: key, topics: null }];
      const offsets = await side.connection.response(transactionCalls.fetchOffsets, 9, { groups });
      return offsets.groups[0]!.errorCode === 0 ? true : undefined;
    }
    const described = await side.connection.response(transactionCalls.describe, 0, {
      transactionalIds: [key],
    });
    return NOT_READY_CODES.has(described.transactionStates[0]!.errorCode) ? undefined : true;
  });
}
