import type { InterceptedRequest } from "@naru/broker/tools";
import { errors, type ErrorName } from "@naru/protocol";
import { checkIntegers, checkOptionNames } from "./check-options.ts";
import type { Fault, FaultApi, RequestFailure, RequestFilter } from "./fault-options.ts";
import { failSelected, splitRequest, type PartitionFields } from "./partial-failure.ts";

const defaultFields: PartitionFields = {
  request: ["topics", "partitions", "partitionIndex"],
  response: ["topics", "partitions"],
};

/** The filters that each API supports. */
const faultApis: Readonly<Record<FaultApi, { hasGroup?: true; fields?: PartitionFields }>> = {
  Produce: {
    fields: {
      request: ["topicData", "partitionData", "index"],
      response: ["responses", "partitionResponses"],
    },
  },
  Fetch: {
    fields: {
      request: ["topics", "partitions", "partition"],
      response: ["responses", "partitions"],
    },
  },
  ListOffsets: { fields: defaultFields },
  Metadata: {},
  OffsetCommit: { hasGroup: true, fields: defaultFields },
  OffsetFetch: {},
  FindCoordinator: {},
  JoinGroup: { hasGroup: true },
  SyncGroup: { hasGroup: true },
  Heartbeat: { hasGroup: true },
  LeaveGroup: { hasGroup: true },
  ConsumerGroupHeartbeat: { hasGroup: true },
  InitProducerId: {},
  AddPartitionsToTxn: {},
  AddOffsetsToTxn: { hasGroup: true },
  TxnOffsetCommit: { hasGroup: true, fields: defaultFields },
  EndTxn: {},
  ShareGroupHeartbeat: { hasGroup: true },
  ShareFetch: { hasGroup: true },
  ShareAcknowledge: { hasGroup: true },
  CreateTopics: {},
  DeleteTopics: {},
};

/** Fails matching requests with an error. Without an error, drops their responses instead. */
export class RequestFault implements Fault {
  count = 0;
  readonly #filter: RequestFilter;
  readonly #error: ErrorName | undefined;
  #times: number;

  private constructor(filter: RequestFilter, error?: ErrorName) {
    this.#filter = filter;
    this.#error = error;
    this.#times = filter.times ?? 1;
  }

  static forError(options: RequestFailure): RequestFault {
    checkFilter("failNext", options, ["error"]);
    const { error } = options;
    if (error !== "NONE" && Object.hasOwn(errors, error)) return new RequestFault(options, error);
    throw new TypeError(
      `failNext: error is ${error}, expected the name of a Kafka error, such as NOT_ENOUGH_REPLICAS.`,
    );
  }

  static forLostResponse(filter: RequestFilter): RequestFault {
    checkFilter("loseNextResponse", filter, []);
    return new RequestFault(filter);
  }

  clear(): void {
    this.#times = 0;
  }

  /** Returns whether the fault is active and matches a request, regardless of its partitions. */
  matchesRequest({ api, body, context }: InterceptedRequest): boolean {
    const { groupId, clientId } = this.#filter;
    return (
      this.count < this.#times &&
      api === this.#filter.api &&
      matches(clientId, context.clientId) &&
      matches(groupId, (body as { groupId?: string }).groupId)
    );
  }

  /** Applies the fault to a matching request. Returns undefined if no partition matches. */
  apply(request: InterceptedRequest): { readonly result: unknown } | undefined {
    const { api, topic, partition } = this.#filter;
    const { fields } = faultApis[api];
    const topicName = typeof topic === "object" ? topic.name : topic;
    const isSelected = (name: string | undefined, index: number): boolean =>
      matches(topicName, name) && matches(partition, index);
    const split = fields && splitRequest(request, fields, isSelected);
    if (fields && !split) return undefined;
    this.count += 1;
    const error = this.#error;
    if (error === undefined) return { result: request.loseResponse() };
    return { result: split ? failSelected(request, split, error) : request.fail(error) };
  }
}

function matches(expected: unknown, actual: unknown): boolean {
  return expected === undefined || expected === actual;
}

function checkFilter(
  method: string,
  filter: RequestFilter,
  extraOptionNames: readonly string[],
): void {
  const { api, times, partition } = { ...filter };
  if (!Object.hasOwn(faultApis, api))
    throw new TypeError(
      `${method}: the option api is ${api}, expected one of ${Object.keys(faultApis).join(", ")}.`,
    );
  const { hasGroup, fields } = faultApis[api];
  const filters = [
    "clientId",
    ...(hasGroup ? ["groupId"] : []),
    ...(fields ? ["topic", "partition"] : []),
  ];
  checkOptionNames(`${method} for ${api}`, filter, [
    "api",
    ...extraOptionNames,
    "times",
    ...filters,
  ]);
  checkIntegers(method, { times });
  checkIntegers(method, { partition }, 0);
}
