import type { ApiCall } from "@naru/connection";
import { errorByCode, isRetriable as mayPass, ProtocolError } from "@naru/protocol";
import type { Cluster } from "../../cluster/cluster.ts";
import { isRetriable } from "../../retry.ts";
import { ErrorReporter } from "../../error-reporter.ts";

interface AskOptions {
  /** How long it is tried again; for ever unless it is said. */
  readonly timeoutMs?: number;
  readonly signal?: AbortSignal | undefined;
  /** The coordinator answers when other members have done their part, so long at most. */
  readonly waitsMs?: number;
}

/** Gives each member connections of its own. */
let memberCount = 0;

/**
 * Asks the coordinator of a group, wherever it moves. Requests that wait for other members have a
 * connection of their own: a heartbeat must not wait behind them.
 */
export class GroupCoordinator {
  readonly #cluster: Cluster;
  readonly #groupId: string;
  readonly #errorReporter: ErrorReporter;
  readonly #lane: string;

  constructor(cluster: Cluster, groupId: string) {
    this.#cluster = cluster;
    this.#groupId = groupId;
    this.#errorReporter = new ErrorReporter(
      cluster.logger,
      `consumer: the coordinator of group ${groupId}`,
    );
    memberCount += 1;
    this.#lane = `member-${memberCount}`;
  }

  /** The response, whatever error it names, but for those that mean that another try may help. */
  ask<Draft, Response extends { readonly errorCode: number }>(
    call: ApiCall<Draft, Response>,
    request: Draft,
    options: AskOptions = {},
  ): Promise<Response> {
    return this.askFor(call, request, {
      ...options,
      errorsOf: ({ errorCode }) => [errorCode],
    });
  }

  /** The same for responses that have errors elsewhere. */
  async askFor<Draft, Response>(
    call: ApiCall<Draft, Response>,
    request: Draft,
    options: AskOptions & { readonly errorsOf: (response: Response) => readonly number[] },
  ): Promise<Response> {
    const { waitsMs, timeoutMs = Number.POSITIVE_INFINITY, signal, errorsOf } = options;
    const waits = { lane: `${this.#lane} joining`, timeoutMs: (waitsMs ?? 0) + MARGIN_MS };
    const how = waitsMs === undefined ? { lane: this.#lane } : waits;
    const attempt = async ({ nodeId }: { readonly nodeId: number }): Promise<Response> => {
      // The heartbeats and offset fetches that follow a join use the other connection.
      if (waitsMs !== undefined) this.#cluster.preconnect(nodeId, this.#lane);
      const response = await this.#cluster.requestNode(nodeId, call, request, how);
      const error = errorsOf(response).map(errorByCode).find(mayPass);
      if (error !== undefined) throw new ProtocolError(error);
      this.#errorReporter.recovered();
      return response;
    };
    const key = { type: "group", id: this.#groupId } as const;
    return this.#cluster.coordinators.with(key, this.#telling(attempt), { timeoutMs, signal });
  }

  /** Ends the connections; what still waits there for an answer fails. */
  close(): void {
    this.#cluster.closeLane(this.#lane);
    this.stopWaiting();
  }

  /** Ends requests that wait for other members. */
  stopWaiting(): void {
    this.#cluster.closeLane(`${this.#lane} joining`);
  }

  #telling<Argument, Result>(
    attempt: (argument: Argument) => Promise<Result>,
  ): (argument: Argument) => Promise<Result> {
    return async (argument) => {
      try {
        return await attempt(argument);
      } catch (error) {
        if (isRetriable(error)) this.#errorReporter.failed(error);
        throw error;
      }
    };
  }
}

/** A response may take so much longer than the coordinator waits for the other members. */
const MARGIN_MS = 5_000;
