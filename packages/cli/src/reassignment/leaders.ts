import {
  PARTITIONS_PER_REQUEST,
  planRebalance,
  readLayout,
  startReassignment,
} from "@naru/client/tools";
import { messageOf } from "@naru/runtime";
import { nameOf } from "../name-of.ts";
import { partitionsText, type ReassignmentContext } from "./moves.ts";

/**
 * Spreads the preferred leaders of these topics evenly, and elects them. Copies no data. Returns
 * the exit code.
 */
export async function balanceLeaders(
  { admin, io }: ReassignmentContext,
  topics: ReadonlySet<string>,
): Promise<number> {
  const layout = await readLayout(admin);
  const { moves } = planRebalance(layout, { topics, isLeadersOnly: true });
  await startReassignment(admin, moves);

  const targets = new Map(moves.map((move) => [nameOf(move), move.targetReplicas]));
  const cordoned = layout.brokers.filter((each) => each.isCordoned).map(({ nodeId }) => nodeId);
  const toElect = layout.partitions.filter((partition) => {
    const preferred = (targets.get(nameOf(partition)) ?? partition.target)[0]!;
    const canLead = partition.isr.includes(preferred) && !cordoned.includes(preferred);
    return topics.has(partition.topic) && partition.leader !== preferred && canLead;
  });
  try {
    for (let at = 0; at < toElect.length; at += PARTITIONS_PER_REQUEST) {
      await admin.electLeaders("preferred", toElect.slice(at, at + PARTITIONS_PER_REQUEST));
    }
  } catch (error) {
    io.err(`${messageOf(error)} Run 'naru broker rebalance --leaders-only' to retry.`);
    return 1;
  }

  if (toElect.length > 0)
    io.err(`Elected the preferred leader of ${partitionsText(toElect.length)}.`);
  return 0;
}
