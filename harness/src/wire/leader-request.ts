import { calls } from "./calls.ts";
import { WireConnection } from "./connection.ts";

/** Sends a request, and retries it once on the leader if this broker is not the leader. */
export async function askLeader<Answer extends { readonly error: string } | undefined>(
  connection: WireConnection,
  at: { readonly topic: string; readonly partition: number },
  ask: (connection: WireConnection) => Promise<Answer>,
): Promise<Answer> {
  const answer = await ask(connection);
  if (answer?.error !== "NOT_LEADER_OR_FOLLOWER") return answer;
  const { brokers, topics } = await connection.response(calls.metadata, 8, {
    topics: [{ name: at.topic }],
  });
  const partition = topics[0]?.partitions.find(
    ({ partitionIndex }) => partitionIndex === at.partition,
  );
  const leader = brokers.find(({ nodeId }) => nodeId === partition?.leaderId);
  if (leader === undefined || brokers.length === 1) return answer;
  using other = await WireConnection.open(leader);
  return await ask(other);
}
