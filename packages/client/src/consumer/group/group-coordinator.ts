import type { ApiCall, BrokerConnection } from "@naru/connection";
import { errorByCode, ProtocolError } from "@naru/protocol";
import type { Cluster } from "../../cluster/cluster.ts";
import { ErrorReporter } from "../../error-reporter.ts";
import { actionFor, asRetriable, errorRules, type ErrorRules } from "../error-rules.ts";
import { awaitLeave } from "./leave-request.ts";
import { watchSlowJoin } from "./slow-join.ts";

interface CoordinatorRequestOptions {
  /** Default: `errorRules.coordinator`. */
  readonly rules?: ErrorRules;
  /** How long the request is retried. Default: indefinitely. */
  readonly timeoutMs?: number;
  readonly signal?: AbortSignal | undefined;
  /**
   * Maximum time for which the coordinator may hold the request while it waits for other members.
   */
  readonly rebalanceWaitMs?: number;
  /** Called before each attempt, and fails it by throwing. */
  readonly check?: ((connection: BrokerConnection) => Promise<void>) | undefined;
}

/** A counter that gives each member its own connections. */
let memberCount = 0;

/**
 * Sends requests to a group's coordinator, and rediscovers it when it moves. Requests that wait for
 * other members use a separate connection, so that they do not block heartbeats.
 */
export class GroupCoordinator {
  readonly #cluster: Cluster;
  readonly #groupId: string;
  readonly #errorReporter: ErrorReporter;
  readonly #lane: string;
  /** Stops the retries of leave requests, which would reopen the connections. */
  #leaveAbort = new AbortController();
  #lastNodeId = -1;
  #inFlightCount = 0;

  constructor(cluster: Cluster, groupId: string) {
    this.#cluster = cluster;
    this.#groupId = groupId;
    this.#errorReporter = new ErrorReporter(
      cluster.logger,
      `consumer: the coordinator of group ${groupId}`,
      cluster.runtime.clock,
    );
    memberCount += 1;
    this.#lane = `member-${memberCount}`;
  }

  /** Sends a request and retries transient errors. Any other error is returned in the response. */
  request<Draft, Response extends { readonly errorCode: number }>(
    call: ApiCall<Draft, Response>,
    request: Draft,
    options: CoordinatorRequestOptions = {},
  ): Promise<Response> {
    return this.requestWithErrorCodes(call, request, {
      ...options,
      errorsOf: ({ errorCode }) => [errorCode],
    });
  }

  /** Like `request`, for responses whose error codes are not at the top level. */
  async requestWithErrorCodes<Draft, Response>(
    call: ApiCall<Draft, Response>,
    request: Draft,
    options: CoordinatorRequestOptions & {
      readonly errorsOf: (response: Response) => readonly number[];
    },
  ): Promise<Response> {
    const { rebalanceWaitMs, timeoutMs = Number.POSITIVE_INFINITY, signal, errorsOf } = options;
    const { rules = errorRules.coordinator } = options;
    const joinOptions = {
      lane: `${this.#lane} joining`,
      timeoutMs: (rebalanceWaitMs ?? 0) + MARGIN_MS,
      maxWaitMs: rebalanceWaitMs ?? 0,
    };
    const callOptions = rebalanceWaitMs === undefined ? { lane: this.#lane } : joinOptions;

    const attempt = async ({ nodeId }: { readonly nodeId: number }): Promise<Response> => {
      this.#lastNodeId = nodeId;
      // The heartbeats and offset fetches that follow a join use the other connection.
      if (rebalanceWaitMs !== undefined) this.#cluster.preconnect(nodeId, this.#lane);
      if (options.check !== undefined)
        await options.check(await this.#cluster.connection(nodeId, callOptions.lane));

      this.#inFlightCount += 1;
      const sent = this.#cluster
        .requestNode(nodeId, call, request, callOptions)
        .finally(() => (this.#inFlightCount -= 1));
      const response = await (rebalanceWaitMs === undefined ? sent : this.#warnIfSlow(sent));
      const error = errorsOf(response)
        .map(errorByCode)
        .find((each) => each !== "NONE" && actionFor(rules, each) !== "fail");
      if (error !== undefined) throw asRetriable(new ProtocolError(error));
      this.#errorReporter.recovered(call.api.name);
      return response;
    };

    const key = { type: "group", id: this.#groupId } as const;
    return this.#cluster.coordinators.with(key, attempt, {
      mayHaveMoved: (error) => actionFor(rules, error) === "refresh",
      onRetry: (error) => this.#errorReporter.failed(error, call.api.name),
      timeoutMs,
      signal,
    });
  }

  /**
   * Sends a request that may add the member to the group, unless `signal` aborts before there is a
   * connection. The request could otherwise follow the leave request, and add the member again.
   */
  requestUnlessLeaving<Draft, Response extends { readonly errorCode: number }>(
    call: ApiCall<Draft, Response>,
    request: Draft,
    options: Omit<CoordinatorRequestOptions, "check"> & { readonly signal: AbortSignal },
  ): Promise<Response> {
    const check = async (): Promise<void> => options.signal.throwIfAborted();
    return this.request(call, request, { ...options, check });
  }

  /** Sends the request that leaves the group, and retries it for a limited time. */
  requestLeave<Draft, Response extends { readonly errorCode: number }>(
    call: ApiCall<Draft, Response>,
    request: Draft,
  ): Promise<Response> {
    return awaitLeave(this.#cluster, {
      send: (signal) => this.request(call, request, { signal }),
      hasCoordinator: () =>
        this.#inFlightCount > 0 || this.#cluster.metadata.brokers.has(this.#lastNodeId),
      closeSignal: this.#leaveAbort.signal,
    });
  }

  /** Sends a request without retrying it or reporting its failure. */
  async requestOnce<Draft, Response>(
    call: ApiCall<Draft, Response>,
    request: Draft,
  ): Promise<Response> {
    const { nodeId } = await this.#cluster.coordinators.find({ type: "group", id: this.#groupId });
    return this.#cluster.requestNode(nodeId, call, request, { lane: this.#lane });
  }

  /** Closes the connections. Requests in flight fail. */
  close(): void {
    this.#leaveAbort.abort();
    this.#leaveAbort = new AbortController();
    this.#cluster.closeLane(this.#lane);
    this.cancelRebalanceRequests();
  }

  /** Cancels the requests that wait for other members. */
  cancelRebalanceRequests(): void {
    this.#cluster.closeLane(`${this.#lane} joining`);
  }

  #warnIfSlow<Response>(response: Promise<Response>): Promise<Response> {
    const timer = watchSlowJoin(this.#cluster, { groupId: this.#groupId, protocol: "classic" });
    return response.finally(() => timer.cancel());
  }
}

/** Added to `rebalanceWaitMs` to get the request timeout. */
const MARGIN_MS = 5_000;
