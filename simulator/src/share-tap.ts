import { Reader, apis, batchesIn } from "@naru/protocol";
import {
  decodeShareAcknowledgeRequest,
  decodeShareAcknowledgeResponse,
  type ShareAcknowledgeRequest,
  type ShareAcknowledgeResponse,
} from "@naru/protocol/messages/share-acknowledge";
import {
  decodeShareFetchRequest,
  decodeShareFetchResponse,
  type ShareFetchResponse,
} from "@naru/protocol/messages/share-fetch";
import type { Clock, Network } from "@naru/runtime";
import { frameSplitter } from "./frame-splitter.ts";
import { nameOf, type Completion, type Delivery, type ShareHistory } from "./share-checkers.ts";

const [ACCEPT, REJECT, RENEW] = [1, 3, 4];

type PartitionResult = (
  | ShareFetchResponse
  | ShareAcknowledgeResponse
)["responses"][number]["partitions"][number];

interface TapOptions {
  readonly clock: Clock;
  readonly history: ShareHistory;
  /** Returns the leader epochs of the partitions that a host leads, according to the controller. */
  leaderEpochs(host: string): ReadonlyMap<number, number>;
}

interface InFlightRequest {
  readonly isFetch: boolean;
  readonly version: number;
  readonly memberId: string;
  readonly requestedMs: number;
  readonly leaderEpochs: ReadonlyMap<number, number>;
  readonly completions: Completion[];
  /** The locks that were valid when the request was sent, if the session still exists. */
  readonly locks: readonly Lock[];
}

interface Lock {
  readonly delivery: Delivery;
  readonly expiresMs: number;
}

/**
 * Wraps a network to record the share requests of its clients. The checks need the broker and the
 * request time of each delivery, which the client API does not expose.
 */
export function tappedNetwork(network: Network, options: TapOptions): Network {
  return {
    descriptorsMax: network.descriptorsMax,
    listen: (address, accept) => network.listen(address, accept),
    canonicalHostName: () => network.canonicalHostName(),
    addressesOf: (name) => network.addressesOf(name),
    connect: async (address, receiver) => {
      const tap = new SessionTap(address.host, options);
      const onSentChunks = frameSplitter((frame) => tap.request(frame));
      const received = frameSplitter((frame) => tap.response(frame));
      const connection = await network.connect(address, {
        receiveInto: () => receiver.receiveInto(),
        drained: () => receiver.drained(),
        received: (bytes) => {
          received([bytes]);
          receiver.received(bytes);
        },
        closed: (error) => {
          tap.closed();
          receiver.closed(error);
        },
      });
      const write = connection.write.bind(connection);
      connection.write = (chunks) => {
        onSentChunks(chunks);
        return write(chunks);
      };
      return connection;
    },
  };
}

/** Tracks the share session of one connection. */
class SessionTap {
  readonly #host: string;
  readonly #options: TapOptions;
  readonly #inFlight = new Map<number, InFlightRequest>();
  readonly #locks = new Map<string, Lock>();

  constructor(host: string, options: TapOptions) {
    this.#host = host;
    this.#options = options;
  }

  request(frame: Buffer): void {
    const [apiKey, version] = [frame.readInt16BE(0), frame.readInt16BE(2)];
    const isFetch = apiKey === apis.ShareFetch.key;
    if (!isFetch && apiKey !== apis.ShareAcknowledge.key) return;
    // The header ends with the client id and an empty list of tagged fields.
    const body = new Reader(frame.subarray(11 + frame.readInt16BE(8)));
    const request = (isFetch ? decodeShareFetchRequest : decodeShareAcknowledgeRequest)(
      body,
      version,
    );
    if (request.shareSessionEpoch === 0) this.#locks.clear();
    this.#inFlight.set(frame.readInt32BE(4), {
      isFetch,
      version,
      memberId: request.memberId!,
      requestedMs: this.#options.clock.monotonicMs(),
      leaderEpochs: this.#options.leaderEpochs(this.#host),
      locks: [...this.#locks.values()],
      completions: this.#completionsOf(request),
    });
  }

  response(frame: Buffer): void {
    const request = this.#inFlight.get(frame.readInt32BE(0));
    if (request === undefined) return;
    this.#inFlight.delete(frame.readInt32BE(0));
    const decode = request.isFetch ? decodeShareFetchResponse : decodeShareAcknowledgeResponse;
    const response = decode(new Reader(frame.subarray(5)), request.version);
    if (response.errorCode !== 0) return;
    for (const { delivery, expiresMs } of request.locks)
      delivery.heldUntilMs = Math.min(request.requestedMs, expiresMs);
    const results: readonly PartitionResult[] = response.responses[0]?.partitions ?? [];
    for (const result of results) {
      const isFetch = "acquiredRecords" in result;
      if (isFetch) this.#onAcquired(request, result, response.acquisitionLockTimeoutMs);
      if ((isFetch ? result.acknowledgeErrorCode : result.errorCode) !== 0) continue;
      for (const each of request.completions.filter(
        ({ partition }) => partition === result.partitionIndex,
      )) {
        each.confirmedMs = this.#options.clock.monotonicMs();
      }
    }
  }

  closed(): void {
    const { history, clock } = this.#options;
    for (const { isFetch } of this.#inFlight.values()) {
      if (isFetch) history.lostFetchTimesMs.push(clock.monotonicMs());
    }
  }

  #completionsOf({ topics }: Pick<ShareAcknowledgeRequest, "topics">): Completion[] {
    const completions: Completion[] = [];
    for (const { partitionIndex: partition, acknowledgementBatches } of topics[0]?.partitions ??
      []) {
      for (const { firstOffset, lastOffset, acknowledgeTypes: types } of acknowledgementBatches) {
        for (let offset = firstOffset; offset <= lastOffset; offset += 1) {
          const type = types[offset - firstOffset] ?? types[0];
          if (type !== RENEW) this.#locks.delete(nameOf({ partition, offset }));
          if (type === ACCEPT || type === REJECT)
            completions.push({ partition, offset, confirmedMs: Infinity });
        }
      }
    }
    this.#options.history.completions.push(...completions);
    return completions;
  }

  #onAcquired(
    { memberId, requestedMs, leaderEpochs }: InFlightRequest,
    result: ShareFetchResponse["responses"][number]["partitions"][number],
    lockMs: number,
  ): void {
    const { clock, history } = this.#options;
    const partition = result.partitionIndex;
    for (const { firstOffset, lastOffset, deliveryCount } of result.acquiredRecords) {
      const epoch = this.#options.leaderEpochs(this.#host).get(partition);
      const leaderEpoch = epoch === leaderEpochs.get(partition) ? epoch : undefined;
      const mayPrecedeEpoch = [...batchesIn(result.records)].every(
        (batch) => batch.partitionLeaderEpoch !== epoch,
      );
      const times = { requestedMs, receivedMs: clock.monotonicMs(), heldUntilMs: 0 };
      for (let offset = firstOffset; offset <= lastOffset; offset += 1) {
        const delivery = {
          partition,
          offset,
          memberId,
          deliveryCount,
          leaderEpoch,
          mayPrecedeEpoch,
          ...times,
        };
        history.deliveries.push(delivery);
        this.#locks.set(nameOf(delivery), { delivery, expiresMs: requestedMs + lockMs });
      }
    }
  }
}
