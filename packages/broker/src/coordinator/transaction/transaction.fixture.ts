import assert from "node:assert/strict";
import type { ErrorName } from "@naru/protocol";
import { silentLogger } from "@naru/runtime";
import { SimulatedClock } from "@naru/runtime/simulated";
import { MemoryLog } from "../group/group.fixture.ts";
import type { EndMarker } from "../runtime/coordinator-log.ts";
import { LogReplay } from "../runtime/log-replay.ts";
import type { ReplyTo } from "../runtime/step.ts";
import type { TopicPartition } from "./partition-set.ts";
import { TransactionCoordinator, type MarkerWriter } from "./transaction-coordinator.ts";
import { TransactionMachine } from "./transaction-machine.ts";
import {
  resultWithoutId,
  type ProducerIdentity,
  type TransactionMetadata,
} from "./transaction-metadata.ts";
import type { TransactionConfig, TransactionShardState } from "./transaction-shard-state.ts";
import type { TransactionContext } from "./transaction-step.ts";

/** A marker that a partition has received but not yet acknowledged. */
export interface HeldMarker {
  readonly marker: EndMarker;
  readonly partition: string;
  readonly done: (error: ErrorName) => void;
}

/** Fake partitions that acknowledge markers immediately, unless the test holds them. */
export class TestPartitions implements MarkerWriter {
  isHolding = false;
  held: HeldMarker[] = [];
  readonly deletedTopics = new Set<string>();
  /** The error for the next marker, by partition. */
  readonly refusals = new Map<string, ErrorName>();
  onMarker: (marker: EndMarker, partition: string) => void = () => {};

  write(marker: EndMarker, where: TopicPartition, done: (error: ErrorName) => void): void {
    const partition = nameOf(where);
    this.onMarker(marker, partition);
    const refusal = this.refusals.get(partition) ?? "NONE";
    this.refusals.delete(partition);
    if (this.isHolding) this.held.push({ marker, partition, done });
    else done(refusal);
  }

  respond(partition: string, error: ErrorName): void {
    const completed = this.held.filter((held) => held.partition === partition);
    this.held = this.held.filter((held) => held.partition !== partition);
    for (const { done } of completed) done(error);
  }
}

export function nameOf({ topic, partition }: TopicPartition): string {
  return `${topic}-${partition}`;
}

export function partitionNamed(name: string): TopicPartition {
  const dash = name.lastIndexOf("-");
  return { topic: name.slice(0, dash), partition: Number(name.slice(dash + 1)) };
}

/** A coordinator that leads the only partition of its topic, on a simulated clock. */
export class TransactionRig {
  readonly clock = new SimulatedClock();
  readonly log = new MemoryLog();
  readonly infos: string[] = [];
  readonly partitions = new TestPartitions();
  readonly config: { -readonly [Key in keyof TransactionConfig]: TransactionConfig[Key] } = {
    transactionVersion: 2,
    idExpirationMs: 60_000,
    abortTimedOutIntervalMs: 10_000,
    removeExpiredIntervalMs: 30_000,
  };
  /** Producer ids start at 10, and are issued while `hasProducerIds` is true. */
  nextProducerId = 10;
  hasProducerIds = true;
  leaderEpoch = 0;
  /** Undefined while the shard is not active. */
  #state: TransactionShardState | undefined;
  coordinator = this.#newCoordinator();

  constructor() {
    this.lead();
  }

  lead(): void {
    this.coordinator.shards.onElection({ partition: 0, leaderEpoch: this.leaderEpoch }, this.log);
  }

  /** Restarts the coordinator in a new leader epoch and reloads it from the log. */
  restart(): void {
    this.coordinator.shards.close();
    this.leaderEpoch += 1;
    this.coordinator = this.#newCoordinator();
    this.lead();
  }

  submit<Response>(
    run: (context: TransactionContext, to: ReplyTo<Response>) => void,
    how: { errorResponse: (error: ErrorName) => Response; done: (response: Response) => void },
  ): void {
    this.coordinator.shards.run("t", {
      run: (context, to) => {
        this.#state = context.state;
        run(context, to);
      },
      ...how,
    });
  }

  identify(
    run: (context: TransactionContext, to: ReplyTo<ProducerIdentity>) => void,
    done: (identity: ProducerIdentity) => void,
  ): void {
    this.submit<ProducerIdentity>(run, { errorResponse: resultWithoutId, done });
  }

  /** Replays the first `count` batches into a new machine, for comparison with the live state. */
  replayed(count = this.log.batches.length): Map<string, TransactionMetadata> {
    const machine = new TransactionMachine(this.leaderEpoch, {
      config: () => this.config,
      newProducerId: () => assert.fail("a replay needs no producer id"),
    });
    const replay = new LogReplay(machine);
    for (const batch of this.log.batches.slice(0, count)) replay.replayBatches(batch);
    return machine.state.transactions;
  }

  /** Returns the state of the shard, or undefined if it is not active. */
  state(): TransactionShardState | undefined {
    this.#state = undefined;
    this.submit<void>(({ step }, to) => step.reply(to, undefined), {
      errorResponse: () => {},
      done: () => {},
    });
    return this.#state;
  }

  /** Returns the live state without the fields that are not persisted, such as the last epoch. */
  durable(): Map<string, TransactionMetadata> | undefined {
    const transactions = this.state()?.transactions;
    if (transactions === undefined) return undefined;
    const stored = (metadata: TransactionMetadata): TransactionMetadata => {
      const { transactionVersion } = this.config;
      const unknown = { lastProducerEpoch: -1 };
      const older = { previousProducerId: -1, nextProducerId: -1, clientTransactionVersion: 0 };
      return { ...metadata, ...unknown, ...(transactionVersion === 0 && older) };
    };
    return new Map([...transactions].map(([id, each]) => [id, stored(each)]));
  }

  #newCoordinator(): TransactionCoordinator {
    return new TransactionCoordinator({
      clock: this.clock,
      logger: { ...silentLogger, info: (line) => void this.infos.push(line) },
      markers: this.partitions,
      onFailure: (error) => {
        throw error;
      },
      partitionCount: () => 1,
      partitionExists: ({ topic }) => !this.partitions.deletedTopics.has(topic),
      config: () => this.config,
      newProducerId: () => {
        if (!this.hasProducerIds) return undefined;
        this.nextProducerId += 1;
        return this.nextProducerId - 1;
      },
    });
  }
}
