/**
 * The controller's state machine for a broker, driven by heartbeats and session timeouts.
 *
 *   registered -> FENCED -> UNFENCED -> CONTROLLED_SHUTDOWN -> SHUTDOWN_NOW
 *                   ^           |
 *                   +-----------+  no heartbeat for broker.session.timeout.ms, or on request
 *
 * A broker is unfenced once it has replayed the metadata up to its own registration, so that it
 * knows its topics. In a controlled shutdown, its leaderships move first. It then waits until the
 * other brokers have replayed those changes, so that clients can find the new leaders.
 */
import { codeOf } from "@naru/protocol";
import type {
  BrokerHeartbeatRequestDraft,
  BrokerHeartbeatResponse,
} from "@naru/protocol/messages/broker-heartbeat";
import type {
  UnregisterBrokerRequestDraft,
  UnregisterBrokerResponse,
} from "@naru/protocol/messages/unregister-broker";
import { assert } from "@naru/runtime";
import type { BrokerImage } from "../metadata/brokers-image.ts";
import type { MetadataRecordDraft } from "../metadata/metadata-record.ts";
import {
  controlledShutdownRecords,
  fenceRecords,
  hasLeaderships,
  unfenceRecords,
  unregisterRecords,
} from "./broker-changes.ts";
import type { ControllerStep, ControllerView } from "./controller-step.ts";
import { cordonRecords } from "./cordons.ts";

/** The broker states, each with its valid previous states. */
export const validPreviousStates = {
  FENCED: ["FENCED", "UNFENCED"],
  UNFENCED: ["FENCED", "UNFENCED"],
  CONTROLLED_SHUTDOWN: ["UNFENCED", "CONTROLLED_SHUTDOWN"],
  SHUTDOWN_NOW: ["FENCED", "UNFENCED", "CONTROLLED_SHUTDOWN"],
} as const satisfies Record<string, readonly string[]>;
export type BrokerState = keyof typeof validPreviousStates;

/**
 * Handles a heartbeat. The request contains the broker's metadata offset and desired state, and the
 * response contains its resulting state.
 */
export function brokerHeartbeat(
  view: ControllerView,
  request: BrokerHeartbeatRequestDraft,
): ControllerStep<BrokerHeartbeatResponse> {
  const { image, sessions, nowMs } = view;
  const { brokerId, currentMetadataOffset } = request;
  const broker = image.brokers.get(brokerId);
  if (broker === undefined || broker.epoch !== request.brokerEpoch) {
    return { records: [], response: response("STALE_BROKER_EPOCH", "FENCED", false) };
  }

  const registeredAt = sessions.registeredAtOffset(brokerId) ?? broker.epoch;
  const isCaughtUp = currentMetadataOffset >= registeredAt;

  const state = stateOf(broker);
  const next = nextState(view, request, { state, isCaughtUp });
  const allowed: readonly string[] = validPreviousStates[next];
  assert(allowed.includes(state), `broker ${brokerId} cannot go from ${state} to ${next}`);

  const records = next === state ? [] : recordsFor(view, brokerId, next);
  records.push(...cordonRecords(image, broker, request.cordonedLogDirs));

  sessions.recordHeartbeat(brokerId, { metadataOffset: currentMetadataOffset, nowMs });
  if (next === "CONTROLLED_SHUTDOWN") {
    sessions.beginControlledShutdown(brokerId, view.nextOffset + records.length - 1);
  }
  return { records, response: response("NONE", next, isCaughtUp) };
}

function response(
  error: "NONE" | "STALE_BROKER_EPOCH",
  state: BrokerState,
  isCaughtUp: boolean,
): BrokerHeartbeatResponse {
  return {
    throttleTimeMs: 0,
    errorCode: codeOf(error),
    isCaughtUp,
    isFenced: state === "FENCED" || state === "SHUTDOWN_NOW",
    shouldShutDown: state === "SHUTDOWN_NOW",
  };
}

function stateOf(broker: BrokerImage): BrokerState {
  if (broker.fenced) return "FENCED";
  return broker.inControlledShutdown ? "CONTROLLED_SHUTDOWN" : "UNFENCED";
}

function nextState(
  view: ControllerView,
  request: BrokerHeartbeatRequestDraft,
  { state, isCaughtUp }: { readonly state: BrokerState; readonly isCaughtUp: boolean },
): BrokerState {
  const { wantFence, wantShutDown } = request;
  if (state !== "FENCED") return nextStateIfUnfenced(view, request, state);
  if (wantShutDown) return "SHUTDOWN_NOW";
  return !wantFence && isCaughtUp ? "UNFENCED" : "FENCED";
}

/**
 * A broker may stop once it leads no partitions and the others have replayed the leader changes.
 */
function nextStateIfUnfenced(
  { image, sessions }: ControllerView,
  { brokerId, wantFence, wantShutDown }: BrokerHeartbeatRequestDraft,
  state: BrokerState,
): BrokerState {
  if (state === "CONTROLLED_SHUTDOWN") {
    const mayStop = !hasLeaderships(image, brokerId) && sessions.canShutDown(image, brokerId);
    return mayStop ? "SHUTDOWN_NOW" : "CONTROLLED_SHUTDOWN";
  }
  if (wantFence) return wantShutDown ? "SHUTDOWN_NOW" : "FENCED";
  if (!wantShutDown) return "UNFENCED";
  return hasLeaderships(image, brokerId) ? "CONTROLLED_SHUTDOWN" : "SHUTDOWN_NOW";
}

function recordsFor(
  view: ControllerView,
  brokerId: number,
  next: BrokerState,
): MetadataRecordDraft[] {
  switch (next) {
    case "UNFENCED":
      return unfenceRecords(view, brokerId);
    case "CONTROLLED_SHUTDOWN":
      return controlledShutdownRecords(view, brokerId);
    case "FENCED":
    case "SHUTDOWN_NOW":
      // A broker that is already fenced needs no further record.
      return view.image.brokers.get(brokerId)?.fenced === true ? [] : fenceRecords(view, brokerId);
  }
}

/** Fences one broker whose session has expired. Call it repeatedly to fence all of them. */
export function fenceExpired(view: ControllerView): ControllerStep<number | undefined> {
  const expired = view.sessions.firstExpiredBroker(view.image, view.nowMs);
  return { records: expired === undefined ? [] : fenceRecords(view, expired), response: expired };
}

/** Fences a broker whose process has exited, unless the broker has since registered again. */
export function fenceExitedBroker(
  view: ControllerView,
  { brokerId, brokerEpoch }: { readonly brokerId: number; readonly brokerEpoch: number },
): ControllerStep<boolean> {
  const broker = view.image.brokers.get(brokerId);
  const hasExited =
    broker?.epoch === brokerEpoch && !broker.fenced && view.sessions.isDisconnected(brokerId);
  return { records: hasExited ? fenceRecords(view, brokerId) : [], response: hasExited };
}

/** Removes a broker's registration. */
export function unregisterBroker(
  view: ControllerView,
  { brokerId }: UnregisterBrokerRequestDraft,
): ControllerStep<UnregisterBrokerResponse> {
  if (!view.image.brokers.has(brokerId)) {
    const errorMessage = `Broker ID ${brokerId} is not currently registered`;
    const errorCode = codeOf("BROKER_ID_NOT_REGISTERED");
    return { records: [], response: { throttleTimeMs: 0, errorCode, errorMessage } };
  }
  view.sessions.remove(brokerId);
  const response = { throttleTimeMs: 0, errorCode: codeOf("NONE"), errorMessage: null };
  return { records: unregisterRecords(view, brokerId), response };
}
