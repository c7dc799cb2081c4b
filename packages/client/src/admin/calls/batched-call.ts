import { groupBy, isError, toError } from "@naru/runtime";
import type { Cluster } from "../../cluster/cluster.ts";
import { PartialFailureError } from "../../partial-failure-error.ts";
import { withOptions, type AdminCallOptions } from "./call-options.ts";
import { mayPass, type Place } from "./places.ts";

/** A request for many things, each of which succeeds or fails by itself. */
export interface EachCall<Item, Value> {
  /** What did not happen to those that fail, as in "topics were not created". */
  readonly failed: string;
  readonly place: Place<Item>;
  /** Asks one broker; a value or an error for each item, in their order. */
  readonly ask: (nodeId: number, items: readonly Item[]) => Promise<readonly (Value | Error)[]>;
}

/**
 * The value of each item, in their order. Each goes to the broker that can answer for it, and to
 * the next one when that has moved. Rejects with a PartialFailureError when some have failed.
 */
export async function askEach<Item, Value>(
  cluster: Cluster,
  items: readonly Item[],
  call: EachCall<Item, Value>,
  options: AdminCallOptions,
): Promise<Value[]> {
  const outcomes = await settleEach(cluster, items, call, options);
  return valuesOf(call.failed, outcomes);
}

/** The same for a single item, whose own error is thrown. */
export async function askOne<Item, Value>(
  cluster: Cluster,
  item: Item,
  call: EachCall<Item, Value>,
  options: AdminCallOptions,
): Promise<Value> {
  const [outcome] = await settleEach(cluster, [item], call, options);
  if (isError(outcome)) throw outcome;
  return outcome as Value;
}

export function valuesOf<Value>(failed: string, outcomes: readonly (Value | Error)[]): Value[] {
  const failures = new Map<number, Error>();
  for (const [index, outcome] of outcomes.entries()) {
    if (isError(outcome)) failures.set(index, outcome);
  }
  if (failures.size === 0) return outcomes as Value[];
  throw new PartialFailureError(failed, outcomes.length, failures);
}

async function settleEach<Item, Value>(
  cluster: Cluster,
  items: readonly Item[],
  call: EachCall<Item, Value>,
  options: AdminCallOptions,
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
    const asked = indexes.map((index) => items[index]!);
    // Each counts when it comes: the time may be over before the next broker answers.
    const answered = (at: number, outcome: Value | Error): void => {
      const index = indexes[at]!;
      outcomes[index] = outcome;
      const isOpen =
        isError(outcome) &&
        mayPass(cluster, call.place, { item: asked[at]!, error: outcome, attempt: attempts });
      if (!isOpen) open.delete(index);
    };
    await askBrokers(cluster, call, { items: asked, attempt: attempts, answered });
    const [first] = open;
    if (first !== undefined) throw outcomes[first] as Error;
  };
  if (items.length === 0) return outcomes;
  try {
    await withOptions(cluster, `admin: ${call.failed}`, options, attempt);
  } catch (error) {
    options.signal?.throwIfAborted();
    for (const index of open) outcomes[index] = toError(error);
  }
  return outcomes;
}

interface Round<Item, Value> {
  readonly items: readonly Item[];
  readonly attempt: number;
  readonly answered: (at: number, outcome: Value | Error) => void;
}

async function askBrokers<Item, Value>(
  cluster: Cluster,
  { place, ask }: EachCall<Item, Value>,
  { items, attempt, answered }: Round<Item, Value>,
): Promise<void> {
  const nodes = await place.find(cluster, items, attempt);
  const byNode = groupBy(items.keys(), (index) => nodes[index]!);
  const asked = Array.from(byNode, async ([node, indexes]) => {
    const answers = isError(node) ? indexes.map(() => node) : await answersOf(node, indexes);
    for (const [at, index] of indexes.entries()) answered(index, answers[at]!);
  });
  await Promise.all(asked);

  /** What fails as a whole has failed for each. */
  async function answersOf(nodeId: number, indexes: readonly number[]) {
    try {
      return await ask(
        nodeId,
        indexes.map((index) => items[index]!),
      );
    } catch (error) {
      return indexes.map(() => toError(error));
    }
  }
}
