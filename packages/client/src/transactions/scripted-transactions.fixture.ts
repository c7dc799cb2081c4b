// A fixture for transaction tests: a coordinator with scripted responses.
import { apis, codeOf, type ErrorName } from "@naru/protocol";
import {
  decodeAddOffsetsToTxnRequest,
  encodeAddOffsetsToTxnResponse,
} from "@naru/protocol/messages/add-offsets-to-txn";
import {
  decodeAddPartitionsToTxnRequest,
  encodeAddPartitionsToTxnResponse,
} from "@naru/protocol/messages/add-partitions-to-txn";
import {
  decodeDescribeTransactionsRequest,
  encodeDescribeTransactionsResponse,
} from "@naru/protocol/messages/describe-transactions";
import { decodeEndTxnRequest, encodeEndTxnResponse } from "@naru/protocol/messages/end-txn";
import {
  decodeFindCoordinatorRequest,
  encodeFindCoordinatorResponse,
} from "@naru/protocol/messages/find-coordinator";
import {
  decodeInitProducerIdRequest,
  encodeInitProducerIdResponse,
} from "@naru/protocol/messages/init-producer-id";
import {
  decodeTxnOffsetCommitRequest,
  encodeTxnOffsetCommitResponse,
} from "@naru/protocol/messages/txn-offset-commit";
import { startLeaders, type ScriptedLeaders } from "../producer/scripted-leaders.fixture.ts";
import {
  script,
  type ScriptedCluster,
  type ScriptedClusterOptions,
} from "../scripted-broker.fixture.ts";

/** The fault to inject. "hang-up" disconnects before the request is applied, and "lost" after. */
type Fault = ErrorName | "hang-up" | "lost" | "silent";

export interface Description {
  readonly transactionState?: string;
  readonly producerId?: number;
  readonly producerEpoch?: number;
}

const PRODUCER_ID = 7;

/** A transaction and group coordinator that records its requests. */
export class ScriptedCoordinator {
  /** The requests, as in "EndTxn 5 commit 7/0": API, version, arguments and producer id/epoch. */
  readonly received: string[] = [];
  /** The arrival time of each request in `received`. */
  readonly arrivalsMs: number[] = [];
  /** The last decoded request, by API name. */
  readonly lastRequests = new Map<string, object>();
  /** The faults to inject into the next requests, by API name. */
  readonly faults = new Map<string, Fault[]>();
  /** Overrides fields of the next DescribeTransactions responses. */
  readonly descriptions: Description[] = [];
  readonly #cluster: ScriptedCluster;
  #epoch = -1;

  constructor(cluster: ScriptedCluster) {
    this.#cluster = cluster;
    cluster.on(
      apis.FindCoordinator,
      script(decodeFindCoordinatorRequest, encodeFindCoordinatorResponse, (request) => ({
        coordinators: request.coordinatorKeys.map((key) => ({
          key,
          nodeId: 1,
          host: "broker1",
          port: 9092,
          errorCode: 0,
          errorMessage: null,
        })),
      })),
    );
    cluster.on(
      apis.InitProducerId,
      script(decodeInitProducerIdRequest, encodeInitProducerIdResponse, (request, version) =>
        this.#respond(request, `InitProducerId ${version} ${nameOf(request)}`, (errorCode) => {
          this.#epoch += 1;
          return { errorCode, producerId: PRODUCER_ID, producerEpoch: this.#epoch };
        }),
      ),
    );
    cluster.on(
      apis.EndTxn,
      script(decodeEndTxnRequest, encodeEndTxnResponse, (request, version) => {
        const outcome = request.committed ? "commit" : "abort";
        return this.#respond(
          request,
          `EndTxn ${version} ${outcome} ${nameOf(request)}`,
          (errorCode) => {
            if (version < 5) return { errorCode };
            this.#epoch = request.producerEpoch + 1;
            return { errorCode, producerId: PRODUCER_ID, producerEpoch: this.#epoch };
          },
        );
      }),
    );
    this.#scriptAdditions(cluster);
    this.#scriptDescriptions(cluster);
  }

  fail(api: string, ...faults: Fault[]): void {
    this.faults.set(api, faults);
  }

  #scriptAdditions(cluster: ScriptedCluster): void {
    cluster.on(
      apis.AddPartitionsToTxn,
      script(
        decodeAddPartitionsToTxnRequest,
        encodeAddPartitionsToTxnResponse,
        (request, version) =>
          this.#respond(request, `AddPartitionsToTxn ${version}`, (partitionErrorCode) => ({
            resultsByTopicV3AndBelow: request.v3AndBelowTopics.map(({ name, partitions }) => ({
              name,
              resultsByPartition: partitions.map((partitionIndex) => ({
                partitionIndex,
                partitionErrorCode,
              })),
            })),
          })),
      ),
    );
    cluster.on(
      apis.AddOffsetsToTxn,
      script(decodeAddOffsetsToTxnRequest, encodeAddOffsetsToTxnResponse, (request, version) =>
        this.#respond(request, `AddOffsetsToTxn ${version} ${request.groupId}`, (errorCode) => ({
          errorCode,
        })),
      ),
    );
    cluster.on(
      apis.TxnOffsetCommit,
      script(decodeTxnOffsetCommitRequest, encodeTxnOffsetCommitResponse, (request, version) => {
        const { groupId, memberId, generationId, topics } = request;
        const [first] = topics[0]!.partitions;
        const { committedOffset: offset, committedLeaderEpoch: epoch } = first!;
        const location = epoch < 0 ? offset : `${offset} after epoch ${epoch}`;
        const summary = `${groupId} ${memberId}/${generationId} at ${location}`;
        return this.#respond(request, `TxnOffsetCommit ${version} ${summary}`, (errorCode) => ({
          topics: topics.map(({ name, partitions }) => ({
            name,
            partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, errorCode })),
          })),
        }));
      }),
    );
  }

  #scriptDescriptions(cluster: ScriptedCluster): void {
    cluster.on(
      apis.DescribeTransactions,
      script(decodeDescribeTransactionsRequest, encodeDescribeTransactionsResponse, (request) =>
        this.#respond(request, "DescribeTransactions", (errorCode) => ({
          transactionStates: request.transactionalIds.map((transactionalId) => ({
            errorCode,
            transactionalId,
            transactionState: "Empty",
            transactionTimeoutMs: 60_000,
            transactionStartTimeMs: -1,
            producerId: PRODUCER_ID,
            producerEpoch: this.#epoch,
            topics: [],
            ...this.descriptions.shift(),
          })),
        })),
      ),
    );
  }

  #respond<Response extends object>(
    request: object,
    summary: string,
    respond: (errorCode: number) => Response,
  ): (Response & { throttleTimeMs: number }) | "hang-up" | "silent" {
    this.received.push(summary);
    this.arrivalsMs.push(this.#cluster.nowMs);
    const api = summary.split(" ")[0]!;
    this.lastRequests.set(api, request);
    const fault = this.faults.get(api)?.shift() ?? "NONE";
    if (fault === "hang-up" || fault === "silent") return fault;
    const response = { throttleTimeMs: 0, ...respond(codeOf(fault === "lost" ? "NONE" : fault)) };
    return fault === "lost" ? "hang-up" : response;
  }
}

function nameOf({
  producerId,
  producerEpoch,
}: {
  producerId: number;
  producerEpoch: number;
}): string {
  return `${producerId}/${producerEpoch}`;
}

/** Starts a coordinator and the leaders of topic "t", at the given transaction.version. */
export async function startCoordinator(
  level: number,
  options: ScriptedClusterOptions = {},
): Promise<[ScriptedCluster, ScriptedCoordinator, ScriptedLeaders]> {
  const [cluster, leaders] = await startLeaders([1, 1], options);
  cluster.features.set("transaction.version", level);
  return [cluster, new ScriptedCoordinator(cluster), leaders];
}
