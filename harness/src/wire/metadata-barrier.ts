import { randomUUID } from "node:crypto";
import { until } from "../waiting.ts";
import { adminCalls } from "./admin-calls.ts";
import type { WireConnection } from "./connection.ts";
import { errorName } from "./topic.ts";

const TIMEOUT_MS = 30_000;
const EXACT_MATCH = 0;

/**
 * Waits until the broker's logs and coordinators have received all committed metadata changes.
 *
 * Apache Kafka publishes each metadata delta on one thread: first to the cache that serves
 * requests, then to the logs, which sync files, and last to the coordinators. A delta is therefore
 * complete once a later one is visible. This function adds a quota for an unused client ID, which
 * may share a delta with earlier changes. It then removes the quota, which cannot.
 */
export async function untilMetadataApplied(connection: WireConnection): Promise<void> {
  const clientId = `barrier-${randomUUID()}`;
  await alterQuotaAndWait(connection, clientId, { remove: false });
  await alterQuotaAndWait(connection, clientId, { remove: true });
}

async function alterQuotaAndWait(
  connection: WireConnection,
  clientId: string,
  { remove }: { remove: boolean },
): Promise<void> {
  const entity = [{ entityType: "client-id", entityName: clientId }];
  const altered = await connection.response(adminCalls.alterClientQuotas, 1, {
    entries: [{ entity, ops: [{ key: "consumer_byte_rate", value: 1, remove }] }],
    validateOnly: false,
  });
  const { errorCode } = altered.entries[0]!;
  if (errorCode !== 0) throw new Error(`The metadata barrier failed with ${errorName(errorCode)}.`);

  await until("the metadata barrier", TIMEOUT_MS, async () => {
    const { entries } = await connection.response(adminCalls.describeClientQuotas, 1, {
      components: [{ entityType: "client-id", matchType: EXACT_MATCH, match: clientId }],
      strict: true,
    });
    return entries?.length === (remove ? 0 : 1) ? true : undefined;
  });
}
