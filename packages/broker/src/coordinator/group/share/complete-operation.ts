import { exponentialBackoffMs } from "@naru/runtime";
import type { GroupContext } from "../group-step.ts";
import { timerKeys } from "../group-timer.ts";
import { deleteGroup } from "../requests/delete-group.ts";
import { bumpGroupEpoch } from "./share-assignment.ts";
import type { ShareGroup } from "./share-group.ts";
import { completeJoins, refreshGroup } from "./share-heartbeat.ts";
import { groupNotEmpty } from "./share-offsets.ts";
import type { PartitionResult, StateOperation } from "./operation-effect.ts";
import { recordResults } from "./state-operations.ts";

const INITIAL_BACKOFF_MS = 100;

/** Applies the share coordinator's results, and responds to the requests that wait for them. */
export function completeOperation(
  context: GroupContext,
  operation: StateOperation,
  results: readonly PartitionResult[],
): void {
  const { state, step } = context;
  const { groupId, kind, to } = operation;
  const group = state.groups.get(groupId);
  // The shard was reloaded in the meantime, which failed the waiting requests.
  if (group?.type !== "share" || group.operation !== operation) return;

  group.operation = undefined;
  recordResults(context, group, results);

  const failure = results.find(({ error }) => error !== "NONE");
  if (to === undefined) {
    if (failure === undefined) group.failureCount = 0;
    else backOff(context, group, failure);
  } else if (kind === "delete-group" && failure === undefined) {
    // A member may have joined while the state was being deleted.
    step.reply(to, deleteGroup(context, groupId) === "NONE" ? results : groupNotEmpty);
  } else {
    step.reply(to, results);
  }

  if (group.state === "Empty") return;
  refreshGroup(context, group);
  completeJoins(context, group);
}

function backOff(context: GroupContext, group: ShareGroup, failure: PartitionResult): void {
  const { groupId } = group;
  const maxMs = context.state.config.shareInitializeRetryIntervalMs;
  const delayMs = exponentialBackoffMs(group.failureCount, {
    initialMs: INITIAL_BACKOFF_MS,
    maxMs,
  });
  group.failureCount += 1;
  group.isBackingOff = true;
  context.step.armTimer(timerKeys.initialize(groupId), delayMs, { kind: "initialize", groupId });
  // The retry gets a higher state epoch, which fences this attempt if it is still in flight.
  const { topicName, partition, error } = failure;
  bumpGroupEpoch(
    context,
    group,
    `initializing ${topicName}-${partition} failed with ${error}, retrying in ${delayMs} ms`,
  );
}
