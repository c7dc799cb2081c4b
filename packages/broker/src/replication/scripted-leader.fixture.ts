import {
  apiByKey,
  apis,
  codeOf,
  Reader,
  requestHeaderVersion,
  responseHeaderVersion,
  Writer,
  type ErrorName,
} from "@naru/protocol";
import { encodeApiVersionsResponse } from "@naru/protocol/messages/api-versions";
import {
  decodeFetchRequest,
  encodeFetchResponse,
  type FetchRequest,
  type FetchResponseDraft,
  type FetchResponsePartitionDataDraft,
} from "@naru/protocol/messages/fetch";
import {
  decodeListOffsetsRequest,
  encodeListOffsetsResponse,
  type ListOffsetsRequest,
  type ListOffsetsResponseDraft,
} from "@naru/protocol/messages/list-offsets";
import { decodeRequestHeader } from "@naru/protocol/messages/request-header";
import { encodeResponseHeader } from "@naru/protocol/messages/response-header";
import type { Clock, Connection, Receiver } from "@naru/runtime";
import { TOPIC_ID } from "../log/log.fixture.ts";
import { leaderBatches } from "../partition/partition.fixture.ts";
import { LATEST } from "./log-ends.ts";

export type PartitionResponse = Partial<FetchResponsePartitionDataDraft>;

const apiKeys = [apis.ApiVersions, apis.Fetch, apis.ListOffsets].map((api) => ({
  apiKey: api.key,
  minVersion: api.minVersion,
  maxVersion: api.maxStableVersion,
}));

/** A leader whose partitions all have the same offsets. Only an empty response is delayed. */
export class ScriptedLeader {
  startOffset = 0;
  endOffset = 0;
  error: ErrorName = "NONE";
  isSilent = false;
  onFetch: (request: FetchRequest) => void = () => {};
  /** Replaces the responses of partitions, by index. */
  readonly overrides = new Map<number, PartitionResponse>();
  /** The fetch offset of each partition in the fetch session, by index. */
  readonly session = new Map<number, number>();
  readonly #clock: Clock;
  readonly #countFetch: () => void;

  constructor(clock: Clock, countFetch: () => void) {
    this.#clock = clock;
    this.#countFetch = countFetch;
  }

  accept(connection: Connection): Receiver {
    let bytes = Buffer.alloc(0);
    const received = (chunk: Uint8Array): void => {
      bytes = Buffer.concat([bytes, chunk]);
      while (bytes.length >= 4 && bytes.length >= 4 + bytes.readInt32BE(0)) {
        const end = 4 + bytes.readInt32BE(0);
        void this.#respond(bytes.subarray(4, end), connection);
        bytes = bytes.subarray(end);
      }
    };

    return { received, receiveInto() {}, drained() {}, closed() {} };
  }

  async #respond(frame: Buffer, connection: Connection): Promise<void> {
    const api = apiByKey(frame.readInt16BE(0))!;
    const version = frame.readInt16BE(2);
    const reader = new Reader(frame);
    const { correlationId } = decodeRequestHeader(reader, requestHeaderVersion(api, version));

    const writer = new Writer();
    const mark = writer.beginFrame();
    encodeResponseHeader(writer, { correlationId }, responseHeaderVersion(api, version));
    if (api.key === apis.Fetch.key) {
      const response = await this.#fetch(decodeFetchRequest(reader, version));
      encodeFetchResponse(writer, response, version);
    } else if (api.key === apis.ListOffsets.key) {
      const response = this.#listOffsets(decodeListOffsetsRequest(reader, version));
      encodeListOffsetsResponse(writer, response, version);
    } else encodeApiVersionsResponse(writer, { errorCode: 0, apiKeys }, version);
    writer.endFrame(mark);

    connection.write(writer.finish());
  }

  async #fetch(request: FetchRequest): Promise<FetchResponseDraft> {
    this.#countFetch();
    this.onFetch(request);
    if (this.isSilent) return new Promise(() => {});
    if (this.error !== "NONE")
      return { throttleTimeMs: 0, errorCode: codeOf(this.error), responses: [] };

    if (request.sessionEpoch === 0) this.session.clear();
    for (const { partition, fetchOffset } of request.topics.flatMap((each) => each.partitions))
      this.session.set(partition, fetchOffset);
    for (const index of request.forgottenTopicsData.flatMap((each) => each.partitions))
      this.session.delete(index);

    const partitions = [...this.session]
      .filter(([index, offset]) => this.overrides.has(index) || offset !== this.endOffset)
      .map(([partitionIndex, offset]) => ({
        partitionIndex,
        errorCode: 0,
        highWatermark: this.endOffset,
        abortedTransactions: null,
        records: null,
        ...(this.overrides.get(partitionIndex) ?? this.#read(offset)),
      }));
    if (partitions.length === 0 && this.session.size > 0)
      await this.#clock.after(request.maxWaitMs);

    return { throttleTimeMs: 0, sessionId: 7, responses: [{ topicId: TOPIC_ID, partitions }] };
  }

  #listOffsets({ topics }: ListOffsetsRequest): ListOffsetsResponseDraft {
    const partitions = topics[0]!.partitions.map(({ partitionIndex, timestamp }) => ({
      partitionIndex,
      errorCode: 0,
      offset: timestamp === LATEST ? this.endOffset : this.startOffset,
    }));
    return { throttleTimeMs: 0, topics: [{ name: "orders", partitions }] };
  }

  #read(offset: number): PartitionResponse {
    if (offset < this.startOffset) return { errorCode: codeOf("OFFSET_OUT_OF_RANGE") };
    if (offset > this.endOffset) return { divergingEpoch: { epoch: 1, endOffset: this.endOffset } };
    return { records: leaderBatches(offset, this.endOffset - offset) };
  }
}
