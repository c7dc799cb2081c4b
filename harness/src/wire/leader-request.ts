import { setTimeout as sleep } from "node:timers/promises";
import { calls } from "./calls.ts";
import { WireConnection } from "./connection.ts";

const RETRIES_MAX = 100;
const RETRY_BACKOFF_MS = 50;

/** Sends a request, and retries it on the leader if this broker is not the leader. */
export async function requestFromLeader<Response extends { readonly error: string } | undefined>(
  connection: WireConnection,
  at: { readonly topic: string; readonly partition: number },
  send: (connection: WireConnection) => Promise<Response>,
): Promise<Response> {
  let response = await send(connection);
  if (response?.error !== "NOT_LEADER_OR_FOLLOWER") return response;
  const { brokers, topics } = await connection.response(calls.metadata, 8, {
    topics: [{ name: at.topic }],
  });
  const partition = topics[0]?.partitions.find(
    ({ partitionIndex }) => partitionIndex === at.partition,
  );
  const leader = brokers.find(({ nodeId }) => nodeId === partition?.leaderId);
  if (leader === undefined) return response;
  if (brokers.length > 1) {
    using leaderConnection = await WireConnection.open(leader);
    return await send(leaderConnection);
  }
  // Apache Kafka reports itself as the leader of a new partition before it has created the log.
  for (let retry = 0; retry < RETRIES_MAX; retry += 1) {
    await sleep(RETRY_BACKOFF_MS);
    response = await send(connection);
    if (response?.error !== "NOT_LEADER_OR_FOLLOWER") break;
  }
  return response;
}
