import { coordinatorPartition, type ErrorName } from "@naru/protocol";
import type { Clock, Logger } from "@naru/runtime";
import type { CoordinatorLog } from "./coordinator-log.ts";
import type { CoordinatorMachine } from "./coordinator-machine.ts";
import { Shard, type ShardContext, type ShardRequest, type ShardState } from "./shard.ts";
import type { Step } from "./step.ts";

export interface ShardsOptions<State, Rec, Timer, Effect = never> {
  /** The coordinator's topic. */
  readonly topic: string;
  readonly clock: Clock;
  readonly logger: Logger;
  /** Returns the topic's partition count, or undefined if the topic does not exist yet. */
  partitionCount(): number | undefined;
  newMachine(leaderEpoch: number): CoordinatorMachine<State, Rec, Timer, Effect>;
  /** Called with each effect of a shard's operations, once their records are durable. */
  performEffect?(effect: Effect, shard: Shard<State, Rec, Timer, Effect>, partition: number): void;
}

/** A partition that this broker leads, and its leader epoch. */
export interface PartitionLeader {
  readonly partition: number;
  readonly leaderEpoch: number;
}

type Change<State, Rec, Timer, Effect> = (
  context: ShardContext<State, Step<Rec, Timer, Effect>>,
) => void;

/** A request that runs in every shard. */
export interface AllShardsRequest<Context, Response> {
  run(context: Context): Response;
  errorResponse(error: ErrorName): Response;
  /** Called once, with the responses of all shards. */
  done(responses: Response[]): void;
}

/** `changeAll` yields to the event loop once its shards have written this many records. */
const RECORDS_PER_ITERATION = 1_000;

/** The shards of a coordinator: one for each partition of its topic that this broker leads. */
export class Shards<State, Rec, Timer, Effect = never> {
  readonly #options: ShardsOptions<State, Rec, Timer, Effect>;
  readonly #byPartition = new Map<
    number,
    { readonly shard: Shard<State, Rec, Timer, Effect>; readonly leaderEpoch: number }
  >();
  /** The changes of `changeAll` that have not run yet, by partition. */
  readonly #deferred = new Map<number, Change<State, Rec, Timer, Effect>[]>();
  #isClosed = false;

  constructor(options: ShardsOptions<State, Rec, Timer, Effect>) {
    this.#options = options;
  }

  get topic(): string {
    return this.#options.topic;
  }

  /** Returns the partition whose leader is the coordinator for a group id or transactional id. */
  partitionFor(key: string): number | undefined {
    const count = this.#options.partitionCount();
    return count === undefined ? undefined : coordinatorPartition(key, count);
  }

  /**
   * Called when this broker becomes the leader of a partition. A new leader epoch reloads the
   * state, because another broker may have written to the partition since the previous epoch.
   */
  onElection({ partition, leaderEpoch }: PartitionLeader, log: CoordinatorLog): void {
    if (this.#isClosed || this.#byPartition.get(partition)?.leaderEpoch === leaderEpoch) return;
    this.onResignation(partition);
    const options = this.#options;
    const { topic, clock, logger } = options;
    const shard: Shard<State, Rec, Timer, Effect> = new Shard({
      name: `${topic}-${partition}`,
      log,
      clock,
      logger,
      newMachine: () => options.newMachine(leaderEpoch),
      performEffect: (effect) => options.performEffect?.(effect, shard, partition),
    });
    this.#byPartition.set(partition, { shard, leaderEpoch });
    shard.load();
  }

  onResignation(partition: number): void {
    const entry = this.#byPartition.get(partition);
    this.#byPartition.delete(partition);
    this.#deferred.delete(partition);
    entry?.shard.unload();
  }

  resignAll(): void {
    for (const partition of this.#byPartition.keys()) this.onResignation(partition);
  }

  /** Unloads all shards and ignores later elections, which can still arrive during shutdown. */
  close(): void {
    this.#isClosed = true;
    this.resignAll();
  }

  at(partition: number | undefined): Shard<State, Rec, Timer, Effect> | undefined {
    if (partition === undefined) return undefined;
    this.#runDeferred(partition);
    return this.#byPartition.get(partition)?.shard;
  }

  /** Runs a request in the shard of a group id or a transactional id. */
  run<Response>(key: string, request: ShardRequest<State, Rec, Timer, Response, Effect>): void {
    const shard = this.at(this.partitionFor(key));
    if (shard === undefined) request.done(request.errorResponse("NOT_COORDINATOR"));
    else shard.run(request);
  }

  runOnAll<Response>(
    request: AllShardsRequest<ShardContext<State, Step<Rec, Timer, Effect>>, Response>,
  ): void {
    const responses: Response[] = [];
    const shards = Array.from(this.#byPartition.keys(), (partition) => this.at(partition)!);
    if (shards.length === 0) return request.done(responses);
    for (const shard of shards) {
      shard.run<Response>({
        run: (context, to) => context.step.reply(to, request.run(context)),
        errorResponse: (error) => request.errorResponse(error),
        done: (response) => {
          responses.push(response);
          if (responses.length === shards.length) request.done(responses);
        },
      });
    }
  }

  /**
   * Runs a change in every shard. A large change is spread over several event-loop iterations. It
   * still precedes every later request to a shard. A shard that is unloaded first misses it.
   */
  changeAll(change: Change<State, Rec, Timer, Effect>): void {
    for (const partition of this.#byPartition.keys()) {
      this.#deferred.set(partition, [...(this.#deferred.get(partition) ?? []), change]);
    }
    this.#runSomeDeferred();
  }

  countInState(state: ShardState): number {
    return [...this.#byPartition.values()].filter(({ shard }) => shard.state === state).length;
  }

  /** Yields the state of each active shard, which may include records that are not durable. */
  *states(): Iterable<State> {
    for (const { shard } of this.#byPartition.values()) {
      if (shard.machine !== undefined) yield shard.machine.state;
    }
  }

  #runSomeDeferred(): void {
    let recordCount = 0;
    for (const partition of this.#deferred.keys()) {
      recordCount += this.#runDeferred(partition);
      if (recordCount < RECORDS_PER_ITERATION) continue;
      this.#options.clock.schedule(1, () => this.#runSomeDeferred());
      return;
    }
  }

  /** Returns the number of records written. */
  #runDeferred(partition: number): number {
    const changes = this.#deferred.get(partition);
    if (changes === undefined) return 0;
    this.#deferred.delete(partition);
    let recordCount = 0;
    this.#byPartition.get(partition)!.shard.run<void>({
      run: (context, to) => {
        for (const change of changes) change(context);
        recordCount = context.step.records.length;
        context.step.reply(to, undefined);
      },
      errorResponse: () => {},
      done: () => {},
    });
    return recordCount;
  }
}

/**
 * Concatenates the results of all shards. A shard that was just unloaded is skipped. Any other
 * error, such as from a shard that is still loading, fails the whole request.
 */
export function listFromAllShards<Item>(
  shards: readonly (readonly Item[] | ErrorName)[],
): Item[] | ErrorName {
  const items: Item[] = [];
  for (const shard of shards) {
    if (typeof shard !== "string") items.push(...shard);
    else if (shard !== "NOT_COORDINATOR") return shard;
  }
  return items;
}
