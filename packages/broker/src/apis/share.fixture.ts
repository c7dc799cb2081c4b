// A partition leader with real logs on a simulated disk, a scripted share coordinator, and members
// that call the share APIs through the codecs.
import { errorByCode } from "@naru/protocol";
import { shareAcknowledgeCall } from "@naru/protocol/messages/share-acknowledge";
import {
  shareFetchCall,
  type ShareFetchRequestDraft,
  type ShareFetchResponse,
} from "@naru/protocol/messages/share-fetch";
import { silentLogger } from "@naru/runtime";
import { resolveBrokerConfig } from "../config/broker-config.ts";
import { emptyLayers } from "../config/config-layers.ts";
import { effectiveShareGroupConfig, type ShareGroupConfig } from "../config/share-group-config.ts";
import type {
  ShareStateFailure,
  ShareStateUpdate,
  StoredShareState,
} from "../coordinator/share/share-state-persister.ts";
import { SHARE_VERSION } from "../metadata/feature-levels.ts";
import type { AcknowledgementBatch } from "../share-partition/acknowledgements.ts";
import type { DeadLetterFailure } from "../share-partition/dead-letters/dead-letter-topics.ts";
import { DeadLetterWriter } from "../share-partition/dead-letters/dead-letter-writer.ts";
import { SharePartitions } from "../share-partition/share-partitions.ts";
import { call, testContext, topicId } from "./api.fixture.ts";
import type { AnyApi, RequestContext } from "./api.ts";
import { recordRig, type RecordRig } from "./record.fixture.ts";
import { shareAcknowledgeApi } from "./share-acknowledge.ts";
import { shareFetchApi } from "./share-fetch.ts";
import type { ShareBroker } from "./share-request.ts";

export const JOBS = topicId("j");
export const [ACCEPT, RELEASE, REJECT, RENEW] = [1, 2, 3, 4];
const WRITE_MS = 10;

export type ShareRig = RecordRig &
  ShareBroker & {
    groupConfig: ShareGroupConfig;
    /** Called when the broker waits for the newest metadata. */
    catchUp: () => Promise<void>;
    /** What the coordinator returns. A write changes only its start offset. */
    stored: StoredShareState;
    coordinatorError: ShareStateFailure["error"] | undefined;
    readonly writes: ShareStateUpdate[];
    readonly warnings: string[];
    /** The dead-letter topic. */
    produce: (batch: Uint8Array) => DeadLetterFailure | undefined;
  };

/** Creates the leader of both partitions of the topic `jobs`, with a limit of four sessions. */
export async function shareRig(
  config: Partial<ShareGroupConfig> = {},
  options: Parameters<typeof recordRig>[1] = {},
): Promise<ShareRig> {
  const records = await recordRig({ jobs: 2 }, options);
  const { clock, metadata } = records;
  const levels = metadata.features.levels.set(SHARE_VERSION, 1);
  records.metadata = { ...metadata, features: { ...metadata.features, levels } };
  const failure = (): ShareStateFailure | undefined =>
    rig.coordinatorError && { error: rig.coordinatorError, message: null };
  const warn = (line: string): void => void rig.warnings.push(line);
  const rig: ShareRig = Object.assign(records, {
    config: () => resolveBrokerConfig(emptyLayers),
    groupConfig: { ...effectiveShareGroupConfig(new Map(), emptyLayers), ...config },
    stored: { stateEpoch: 2, startOffset: 0, stateBatches: [] },
    coordinatorError: undefined,
    writes: [],
    warnings: [],
    produce: () => undefined,
    catchUp: async () => {},
    shareGroupConfig: () => rig.groupConfig,
    sharePartitions: new SharePartitions({
      clock,
      sessionsMax: 4,
      deadLetters: new DeadLetterWriter({
        clock,
        logger: silentLogger,
        configOf: () => rig.groupConfig,
        topics: {
          areSupported: () => true,
          resolve: async (topic) => ({ topic, topicId: "", partition: 0, maxMessageBytes: 2_000 }),
          produce: async (_target, batch) => rig.produce(batch),
        },
      }),
      configOf: () => rig.groupConfig,
      catchUp: () => rig.catchUp(),
      logger: { ...silentLogger, warn, error: warn },
      persister: {
        initialize: async (_key, initial) => {
          rig.stored = { ...initial, stateBatches: [] };
          return { error: "NONE" };
        },
        readSummary: async () =>
          failure() ?? { error: "NONE", leaderEpoch: 0, deliveryCompleteCount: 0, ...rig.stored },
        read: async () => failure() ?? { error: "NONE", ...rig.stored },
        write: async (_key, update) => {
          await new Promise<void>((resolve) => void clock.schedule(WRITE_MS, resolve));
          if (rig.coordinatorError !== undefined) return failure()!;
          rig.writes.push(update);
          rig.stored = { ...rig.stored, startOffset: update.startOffset };
          return { error: "NONE" };
        },
      },
    }),
  });
  return rig;
}

/** Creates an acknowledgement batch. */
export function ack(
  firstOffset: number,
  lastOffset: number,
  ...acknowledgeTypes: number[]
): AcknowledgementBatch {
  return { firstOffset, lastOffset, acknowledgeTypes };
}

/** Creates the `topics` of a request that names one partition. */
export function topicsOf(
  partitionIndex: number,
  ...acknowledgementBatches: AcknowledgementBatch[]
): ShareFetchRequestDraft["topics"] {
  return [{ topicId: JOBS, partitions: [{ partitionIndex, acknowledgementBatches }] }];
}

/** Formats the errors of a response, and its acquired ranges as `first-last/deliveryCount`. */
export function summaryOf({ errorCode, responses }: ShareFetchResponse): string {
  const partitions = responses.flatMap((topic) => topic.partitions);
  const codes = [
    errorCode,
    ...partitions.flatMap((each) => [each.acknowledgeErrorCode, each.errorCode]),
  ];
  const ranges = partitions.flatMap((each) => each.acquiredRecords);
  return [
    ...codes.filter((code) => code !== 0).map((code) => errorByCode(code)),
    ...ranges.map((range) => `${range.firstOffset}-${range.lastOffset}/${range.deliveryCount}`),
  ].join(" ");
}

/** One connection of a member. */
export class Member {
  epoch = 0;
  readonly context: RequestContext;
  readonly #rig: ShareRig;
  readonly #memberId: string;
  readonly #onDisconnected: (() => void)[] = [];

  constructor(rig: ShareRig, memberId: string, context: Partial<RequestContext> = {}) {
    this.#rig = rig;
    this.#memberId = memberId;
    this.context = {
      ...testContext(2),
      connectionId: memberId,
      onDisconnected: (callback) => void this.#onDisconnected.push(callback),
      ...context,
    };
  }

  /** Sends a ShareFetch without advancing the clock. */
  send(fields: Partial<ShareFetchRequestDraft> = {}, version = 2): Promise<ShareFetchResponse> {
    const limits = { maxWaitMs: 500, minBytes: 1, maxRecords: 500, batchSize: 500 };
    const request = {
      ...this.#header(),
      ...limits,
      topics: topicsOf(0),
      forgottenTopicsData: [],
      ...fields,
    };
    return call(this.#bound(shareFetchApi(this.#rig)), shareFetchCall, { version, request });
  }

  async fetch(fields: Partial<ShareFetchRequestDraft> = {}): Promise<string> {
    return summaryOf(await this.#rig.clock.run(this.send(fields)));
  }

  /** Sends a ShareAcknowledge for partition 0, and returns the name of its error. */
  async acknowledge(
    batches: AcknowledgementBatch[],
    fields: { isRenewAck?: boolean; shareSessionEpoch?: number } = {},
  ): Promise<string> {
    const request = { ...this.#header(), topics: topicsOf(0, ...batches), ...fields };
    const api = this.#bound(shareAcknowledgeApi(this.#rig));
    const { errorCode, responses } = await this.#rig.call(api, shareAcknowledgeCall, {
      version: 2,
      request,
    });
    return errorByCode(errorCode || responses[0]!.partitions[0]!.errorCode);
  }

  disconnect(): void {
    for (const callback of this.#onDisconnected) callback();
  }

  #header(): { groupId: string; memberId: string; shareSessionEpoch: number } {
    this.epoch += 1;
    return { groupId: "workers", memberId: this.#memberId, shareSessionEpoch: this.epoch - 1 };
  }

  #bound(api: AnyApi): AnyApi {
    return { ...api, handle: (request) => api.handle(request, this.context) };
  }
}
