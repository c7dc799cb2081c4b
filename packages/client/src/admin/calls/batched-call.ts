import { isProtocolError } from "@naru/protocol";
import { groupBy, isError, isErrorNamed, toError } from "@naru/runtime";
import type { Cluster } from "../../cluster/cluster.ts";
import { asRetriable } from "../../consumer/error-rules.ts";
import { PartialFailureError } from "../../partial-failure-error.ts";
import { withOptions, type AdminCallOptions } from "./call-options.ts";
import { isRetriableAt, type Route } from "./routing.ts";

/** A request for several items, each of which succeeds or fails independently. */
export interface BatchedCall<Item, Value> {
  /** Describes the failure, as in "topics were not created". */
  readonly failed: string;
  readonly route: Route<Item>;
  /** Sends the request to one broker. Returns a value or an error for each item, in order. */
  readonly send: (nodeId: number, items: readonly Item[]) => Promise<readonly (Value | Error)[]>;
}

/**
 * Returns the value of each item, in order. Each item is routed to the responsible broker, and
 * retried if that broker changes. Rejects with a PartialFailureError if some items fail.
 */
export async function callForEach<Item, Value>(
  cluster: Cluster,
  items: readonly Item[],
  call: BatchedCall<Item, Value>,
  options: AdminCallOptions,
): Promise<Value[]> {
  const outcomes = await settleWithin(cluster, items, call, options);
  return valuesOf(call.failed, outcomes);
}

/** Like `callForEach` for a single item. Throws the item's own error. */
export async function callForOne<Item, Value>(
  cluster: Cluster,
  item: Item,
  call: BatchedCall<Item, Value>,
  options: AdminCallOptions,
): Promise<Value> {
  const [outcome] = await settleWithin(cluster, [item], call, options);
  if (isError(outcome)) throw outcome;
  return outcome as Value;
}

/** Sends a request that succeeds or fails as a whole, and retries it as its route defines. */
export function callAt<Value>(
  cluster: Cluster,
  call: Pick<BatchedCall<unknown, Value>, "failed" | "route">,
  options: AdminCallOptions,
  send: (nodeId: number) => Promise<Value>,
): Promise<Value> {
  const sendRequest = async (nodeId: number): Promise<Value[]> => [await send(nodeId)];
  return callForOne(cluster, undefined, { ...call, send: sendRequest }, options);
}

export function valuesOf<Value>(failed: string, outcomes: readonly (Value | Error)[]): Value[] {
  const failures = new Map<number, Error>();
  for (const [index, outcome] of outcomes.entries()) {
    if (isError(outcome)) failures.set(index, outcome);
  }
  if (failures.size === 0) return outcomes as Value[];
  throw new PartialFailureError(failed, outcomes.length, failures);
}

/** Rethrows an error. For a PartialFailureError, throws the error of the first failed item. */
export function throwFirstFailure(error: unknown): never {
  throw isErrorNamed(error, "PartialFailureError") ? error.cause : error;
}

async function settleWithin<Item, Value>(
  cluster: Cluster,
  items: readonly Item[],
  call: BatchedCall<Item, Value>,
  options: AdminCallOptions,
): Promise<(Value | Error)[]> {
  const retry = (attempt: () => Promise<void>): Promise<void> =>
    withOptions(cluster, `admin: ${call.failed}`, options, attempt);
  const outcomes = await settleEach(cluster, items, call, retry);
  if (outcomes.some(isError)) options.signal?.throwIfAborted();
  return outcomes;
}

/** Returns the value or error of each item. `retry` repeats the attempt for the remaining items. */
export async function settleEach<Item, Value>(
  cluster: Cluster,
  items: readonly Item[],
  call: BatchedCall<Item, Value>,
  retry: (attempt: () => Promise<void>) => Promise<void>,
): Promise<(Value | Error)[]> {
  if (!Array.isArray(items)) {
    throw new TypeError(`admin: ${call.failed}: found ${typeof items}, expected an array.`);
  }
  const outcomes: (Value | Error)[] = [];
  const open = new Set(items.keys());
  let attempts = 0;
  const attempt = async (): Promise<void> => {
    attempts += 1;
    const indexes = [...open];
    const batch = indexes.map((index) => items[index]!);
    // Record each outcome as it arrives, because the call may time out before other brokers
    // respond.
    const onOutcome = (at: number, outcome: Value | Error): void => {
      const index = indexes[at]!;
      outcomes[index] = outcome;
      const isOpen =
        isError(outcome) &&
        isRetriableAt(cluster, call.route, { item: batch[at]!, error: outcome, attempt: attempts });
      if (!isOpen) open.delete(index);
    };
    const lastError = outcomes[indexes[0]!];
    await sendToBrokers(cluster, call, {
      items: batch,
      attempt: attempts,
      lastError,
      onOutcome,
    });
    const [first] = open;
    if (first === undefined) return;

    // A route may retry an error that is not retriable in general.
    const error = outcomes[first] as Error;
    throw isProtocolError(error) ? asRetriable(error) : error;
  };
  if (items.length === 0) return outcomes;
  try {
    await retry(attempt);
  } catch (error) {
    for (const index of open) outcomes[index] = toError(error);
  }
  return outcomes;
}

interface Round<Item, Value> {
  readonly items: readonly Item[];
  readonly attempt: number;
  readonly lastError: unknown;
  readonly onOutcome: (at: number, outcome: Value | Error) => void;
}

async function sendToBrokers<Item, Value>(
  cluster: Cluster,
  { route, send }: BatchedCall<Item, Value>,
  { items, attempt, lastError, onOutcome }: Round<Item, Value>,
): Promise<void> {
  const nodes = await route.find(cluster, items, attempt, lastError);
  const byNode = groupBy(items.keys(), (index) => nodes[index]!);
  const requests = Array.from(byNode, async ([node, indexes]) => {
    const results = isError(node) ? indexes.map(() => node) : await answersOf(node, indexes);
    for (const [at, index] of indexes.entries()) onOutcome(index, results[at]!);
  });
  await Promise.all(requests);

  /** If the whole request fails, every item gets its error. */
  async function answersOf(nodeId: number, indexes: readonly number[]) {
    try {
      return await send(
        nodeId,
        indexes.map((index) => items[index]!),
      );
    } catch (error) {
      return indexes.map(() => toError(error));
    }
  }
}
