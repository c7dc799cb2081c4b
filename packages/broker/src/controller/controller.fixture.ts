import {
  decodeMetadataRecord,
  encodeMetadataRecord,
} from "@naru/protocol/messages/metadata-records";
import { SimulatedRandom, simulatedRuntime } from "@naru/runtime/simulated";
import type { MetadataImage } from "../metadata/metadata-image.ts";
import { emptyImage } from "../metadata/metadata-image.ts";
import type { MetadataRecordDraft } from "../metadata/metadata-record.ts";
import { draftRecord } from "../metadata/metadata-record.ts";
import { MetadataReplay } from "../metadata/metadata-replay.ts";
import { allowAllGuard } from "../security/guard.ts";
import { brokerHeartbeat } from "./broker-heartbeat.ts";
import { BrokerSessions } from "./broker-sessions.ts";
import { ControllerCaller } from "./controller-caller.ts";
import type {
  ControllerConfig,
  ControllerStep,
  ControllerView,
  SingleVoter,
} from "./controller-step.ts";
import { registerBroker } from "./register-broker.ts";

const SESSION_TIMEOUT_MS = 9000;

const { crypto } = simulatedRuntime({ seed: "rig" });

/**
 * Runs controller operations against an in-memory log. Each step is encoded and replayed at once.
 */
export class ControllerRig {
  readonly #replay = new MetadataReplay(emptyImage);
  readonly #random = new SimulatedRandom("rig");
  readonly sessions = new BrokerSessions(SESSION_TIMEOUT_MS);
  readonly batches: { readonly values: readonly Uint8Array[]; readonly image: MetadataImage }[] =
    [];
  config: ControllerConfig;
  nextOffset = 0;
  nowMs = 0;

  constructor(config: Partial<ControllerConfig> = {}) {
    this.config = {
      nodeId: 1,
      clusterId: "cluster",
      sessionTimeoutMs: SESSION_TIMEOUT_MS,
      deleteTopicEnable: true,
      defaultPartitions: 1,
      defaultReplicationFactor: 1,
      staticConfigs: new Map(),
      kraftVersion: 1,
      ...config,
    };
    const level = { name: "metadata.version", featureLevel: 25 };
    this.append([draftRecord("FeatureLevelRecord", 0, level)]);
  }

  get image(): MetadataImage {
    return this.#replay.image;
  }

  get view(): ControllerView {
    const { image, nextOffset, nowMs, config, sessions } = this;
    const random = this.#random;
    const voter = (): SingleVoter => this.#voter();
    const caller = new ControllerCaller(allowAllGuard);
    return { image, nextOffset, nowMs, config, sessions, random, crypto, voter, caller };
  }

  #voter(): SingleVoter {
    const { config, nextOffset: endOffset, nowMs } = this;
    return { nodeId: config.nodeId, directoryId: "", epoch: 1, endOffset, listeners: [], nowMs };
  }

  append(records: readonly MetadataRecordDraft[]): void {
    if (records.length === 0) return;
    const values = records.map((record) => encodeMetadataRecord(record));
    this.nextOffset += values.length;
    const decoded = values.map((value) => decodeMetadataRecord(value));
    this.#replay.replayBatch(decoded, { lastOffset: this.nextOffset - 1, epoch: 1 });
    this.batches.push({ values, image: this.image });
  }

  run<Response>(step: (view: ControllerView) => ControllerStep<Response>): Response {
    return this.step(step).response;
  }

  step<Response>(
    step: (view: ControllerView) => ControllerStep<Response>,
  ): ControllerStep<Response> {
    const result = step(this.view);
    this.append(result.records);
    return result;
  }

  /** Registers a new incarnation of a broker. Returns its epoch, or the negated error code. */
  register(
    brokerId: number,
    options: { previousBrokerEpoch?: number; rack?: string } = {},
  ): number {
    const { previousBrokerEpoch = -1, rack = null } = options;
    const life = String(this.nextOffset).padStart(10, "0");
    const response = this.run((view) =>
      registerBroker(view, {
        brokerId,
        clusterId: this.config.clusterId,
        incarnationId: `${life}00000000000A`,
        listeners: [{ name: "PLAINTEXT", host: `b${brokerId}`, port: 9092, securityProtocol: 0 }],
        features: [
          { name: "metadata.version", minSupportedVersion: 25, maxSupportedVersion: 30 },
          {
            name: "eligible.leader.replicas.version",
            minSupportedVersion: 0,
            maxSupportedVersion: 1,
          },
        ],
        rack,
        logDirs: [`directory0${String(brokerId).padStart(2, "0")}000000000A`],
        previousBrokerEpoch,
      }),
    );
    return response.errorCode === 0 ? response.brokerEpoch : -response.errorCode;
  }

  /** Sends the heartbeat of a broker that has replayed all metadata. */
  beat(
    brokerId: number,
    wants: { readonly wantFence?: boolean; readonly wantShutDown?: boolean } = {},
  ): { readonly fenced: boolean; readonly mayStop: boolean } {
    const response = this.run((view) =>
      brokerHeartbeat(view, {
        brokerId,
        brokerEpoch: this.image.brokers.get(brokerId)?.epoch ?? -1,
        currentMetadataOffset: this.image.offset,
        wantFence: wants.wantFence ?? false,
        wantShutDown: wants.wantShutDown ?? false,
      }),
    );
    return { fenced: response.isFenced, mayStop: response.shouldShutDown };
  }

  /** Registers and unfences a broker. */
  up(...brokerIds: readonly number[]): void {
    for (const id of brokerIds) {
      this.register(id);
      this.beat(id);
    }
  }
}
