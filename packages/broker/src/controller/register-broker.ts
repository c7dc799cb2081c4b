/**
 * The controller's handling of BrokerRegistration.
 *
 *   incarnation id   random for each broker process. The same incarnation can register again to
 *                    update its registration, and keeps its epoch. A new one must wait for the old
 *                    session to end, so that two processes never share a broker id
 *   broker epoch     the metadata log offset at registration. It increases with each incarnation,
 *                    which fences in-flight requests from earlier ones
 *   previous epoch   the epoch in .kafka_cleanshutdown. It proves a clean shutdown, so the broker
 *                    still has all acknowledged records. Used only with ELR enabled (KIP-966)
 */
import type { ErrorName } from "@naru/protocol";
import { codeOf } from "@naru/protocol";
import type {
  BrokerRegistrationRequestDraft,
  BrokerRegistrationResponse,
} from "@naru/protocol/messages/broker-registration";
import {
  METADATA_VERSION,
  registerBrokerRecordVersion,
  supportedFeatureRanges,
} from "../metadata/feature-levels.ts";
import { elrEnabled } from "../metadata/features-image.ts";
import type { BrokerImage } from "../metadata/brokers-image.ts";
import type { MetadataImage } from "../metadata/metadata-image.ts";
import type { MetadataRecordDraft } from "../metadata/metadata-record.ts";
import { draftRecord } from "../metadata/metadata-record.ts";
import { newIncarnationRecords } from "./broker-changes.ts";
import type { ControllerStep, ControllerView } from "./controller-step.ts";
import { isReservedDirectory } from "./directories.ts";

type RegistrationStep = ControllerStep<BrokerRegistrationResponse>;

/**
 * Registers a broker. Its epoch is the end offset of the metadata log, and it stays fenced until a
 * heartbeat shows that it has caught up. An incarnation that registers again keeps its epoch.
 */
export function registerBroker(
  view: ControllerView,
  request: BrokerRegistrationRequestDraft,
): RegistrationStep {
  const { image, nextOffset, nowMs, sessions } = view;
  const { brokerId, incarnationId } = request;
  const existing = image.brokers.get(brokerId);

  const failure = registrationError(view, request);
  if (failure !== undefined) return rejectRegistration(failure);

  const sameIncarnation = existing?.incarnationId === incarnationId ? existing : undefined;
  const wasClean = !elrEnabled(image.features) || request.previousBrokerEpoch === existing?.epoch;
  // A broker that was unregistered may still be in an ELR, and may return with an empty disk.
  const partitionChanges =
    sameIncarnation === undefined ? newIncarnationRecords(view, brokerId, { wasClean }) : [];

  const brokerEpoch = sameIncarnation?.epoch ?? nextOffset;
  const registration = registrationRecord(image, request, { brokerEpoch, sameIncarnation });
  sessions.register(brokerId, {
    atOffset: nextOffset + partitionChanges.length,
    nowMs,
    incarnationId,
  });

  return {
    records: [...partitionChanges, registration],
    response: { throttleTimeMs: 0, errorCode: codeOf("NONE"), brokerEpoch },
  };
}

function registrationRecord(
  image: MetadataImage,
  request: BrokerRegistrationRequestDraft,
  state: { readonly brokerEpoch: number; readonly sameIncarnation: BrokerImage | undefined },
): MetadataRecordDraft {
  const version = registerBrokerRecordVersion(image.features.metadataVersion);
  return draftRecord("RegisterBrokerRecord", version, {
    brokerId: request.brokerId,
    incarnationId: request.incarnationId,
    brokerEpoch: state.brokerEpoch,
    endPoints: request.listeners.map(({ name, host, port, securityProtocol }) => ({
      name,
      host,
      port,
      securityProtocol,
    })),
    features: request.features.map(({ name, minSupportedVersion, maxSupportedVersion }) => ({
      name,
      minSupportedVersion,
      maxSupportedVersion,
    })),
    rack: request.rack,
    fenced: state.sameIncarnation?.fenced ?? true,
    inControlledShutdown: state.sameIncarnation?.inControlledShutdown ?? false,
    logDirs: request.logDirs ?? [],
  });
}

function rejectRegistration(error: ErrorName): RegistrationStep {
  return {
    records: [],
    response: { throttleTimeMs: 0, errorCode: codeOf(error), brokerEpoch: -1 },
  };
}

function registrationError(
  { image, nowMs, sessions, config }: ControllerView,
  request: BrokerRegistrationRequestDraft,
): ErrorName | undefined {
  const { brokerId, incarnationId, logDirs = [] } = request;
  if (request.clusterId !== config.clusterId) return "INCONSISTENT_CLUSTER_ID";
  const existing = image.brokers.get(brokerId);
  const isNewIncarnation = ![existing?.incarnationId, sessions.incarnationOf(brokerId)].includes(
    incarnationId,
  );
  // Only one process can lock a data directory, so the same directory id means the old one exited.
  const isSuccessor =
    sessions.isDisconnected(brokerId) && existing?.directories.join() === logDirs.join();
  if (isNewIncarnation && !isSuccessor && sessions.isAlive(image, brokerId, nowMs)) {
    return "DUPLICATE_BROKER_REGISTRATION";
  }
  if (request.isMigratingZkBroker === true) return "BROKER_ID_NOT_REGISTERED";
  if (!areDirectoriesValid(image, brokerId, logDirs)) return "INVALID_REGISTRATION";
  return supportsFinalizedFeatures(request, { image, config }) ? undefined : "UNSUPPORTED_VERSION";
}

/** Returns whether the directory ids are valid and unique across the cluster. */
function areDirectoriesValid(
  image: MetadataImage,
  brokerId: number,
  directories: readonly string[],
): boolean {
  if (directories.length === 0 || directories.some(isReservedDirectory)) return false;
  if (new Set(directories).size !== directories.length) return false;
  for (const other of image.brokers.values()) {
    const isTaken = other.directories.some((directory) => directories.includes(directory));
    if (other.id !== brokerId && isTaken) return false;
  }
  return true;
}

/**
 * Returns whether the broker supports every finalized feature level. The broker in this process is
 * exempt for features that Naru does not support. That lets Naru open a data directory written by
 * Kafka and preserve the state of those features, without registering a version range that it
 * lacks.
 */
function supportsFinalizedFeatures(
  request: BrokerRegistrationRequestDraft,
  { image, config }: Pick<ControllerView, "image" | "config">,
): boolean {
  const isLocalBroker = request.brokerId === config.nodeId;
  const finalized = new Map(image.features.levels).set(
    METADATA_VERSION,
    image.features.metadataVersion,
  );
  for (const [name, level] of finalized) {
    if (isLocalBroker && !supportedFeatureRanges.has(name)) continue;
    const range = request.features.find((feature) => feature.name === name);
    if (level < (range?.minSupportedVersion ?? 0) || level > (range?.maxSupportedVersion ?? 0)) {
      return false;
    }
  }
  return true;
}
