// Fixtures for the Fetch tests: a client that encodes its requests and supports delayed responses.
import { Reader, Writer, batchesIn } from "@naru/protocol";
import {
  decodeFetchRequest,
  decodeFetchResponse,
  encodeFetchRequest,
  encodeFetchResponse,
  type FetchRequestDraft,
  type FetchResponse,
  type FetchResponsePartitionData as PartitionResponse,
} from "@naru/protocol/messages/fetch";
import { SimulatedRandom } from "@naru/runtime/simulated";
import { fullAccess } from "../security/access.ts";
import { topicId } from "./api.fixture.ts";
import { FetchSessionCache } from "./fetch-session-cache.ts";
import { fetchApi } from "./fetch.ts";
import { watchedContext, type RecordRig } from "./record.fixture.ts";

export const NEWEST_WITH_NAMES = 12;
export const NEWEST = 18;

export interface RequestedPartition {
  readonly topic?: string;
  readonly partition?: number;
  readonly offset?: number;
  readonly maxBytes?: number;
  readonly epoch?: number;
  readonly lastFetchedEpoch?: number;
}

export function requestOf(
  requested: readonly RequestedPartition[],
  more: Partial<FetchRequestDraft> = {},
): FetchRequestDraft {
  return {
    maxWaitMs: 0,
    minBytes: 1,
    topics: requested.map(({ topic = "orders", partition = 0, offset = 0, ...rest }) => ({
      topic,
      topicId: topicId(topic[0]!),
      partitions: [
        {
          partition,
          fetchOffset: offset,
          partitionMaxBytes: rest.maxBytes ?? 1_048_576,
          currentLeaderEpoch: rest.epoch ?? -1,
          lastFetchedEpoch: rest.lastFetchedEpoch ?? -1,
        },
      ],
    })),
    ...more,
  };
}

/** Sends Fetch requests through the encoder and decoder of a given API version. */
export class Client {
  access = fullAccess;
  readonly #rig: RecordRig;
  readonly #api: ReturnType<typeof fetchApi>;

  constructor(rig: RecordRig, Cache = FetchSessionCache) {
    this.#rig = rig;
    const { clock } = rig;
    const random = new SimulatedRandom("sessions");
    this.#api = fetchApi(rig, new Cache({ clock, random, slots: 2 }));
  }

  /**
   * Sends a request without advancing the clock. `respondedAtMs` returns the time of the response.
   */
  start(
    draft: FetchRequestDraft,
    version = NEWEST_WITH_NAMES,
  ): {
    response: Promise<FetchResponse>;
    respondedAtMs: () => number | undefined;
    closed: () => void;
    sent: () => void;
  } {
    const writer = new Writer();
    encodeFetchRequest(writer, draft, version);
    const request = decodeFetchRequest(new Reader(writer.toBytes()), version);
    const { context, closed, sent } = watchedContext(version);
    Object.assign(context, { access: this.access, receivedMs: this.#rig.clock.monotonicMs() });
    let atMs: number | undefined;
    const response = (async () => {
      const handled = await this.#api.handle(request, context);
      atMs = this.#rig.clock.monotonicMs();
      if (handled === undefined) throw new Error("no response is sent");
      const bytes = new Writer();
      encodeFetchResponse(bytes, handled, version);
      return decodeFetchResponse(new Reader(bytes.toBytes()), version);
    })();
    response.catch(() => {});
    return { response, respondedAtMs: () => atMs, closed, sent };
  }

  fetch(draft: FetchRequestDraft, version?: number): Promise<FetchResponse> {
    return this.#rig.clock.run(this.start(draft, version).response);
  }

  async one(
    requested: RequestedPartition,
    more?: Partial<FetchRequestDraft>,
  ): Promise<PartitionResponse> {
    return onlyOf(await this.fetch(requestOf([requested], more)));
  }
}

export function onlyOf(response: FetchResponse): PartitionResponse {
  return response.responses[0]!.partitions[0]!;
}

export function offsetsOf({ records }: PartitionResponse): number[] {
  return Array.from(batchesIn(records ?? new Uint8Array(0)), ({ baseOffset }) => baseOffset);
}
