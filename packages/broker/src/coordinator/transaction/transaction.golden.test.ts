import assert from "node:assert/strict";
import { batchesIn, readRecords, type ErrorName } from "@naru/protocol";
import type { TransactionLogValue } from "@naru/protocol/messages/transaction-log-record";
import { decodeTransactionRecord } from "@naru/protocol/messages/transaction-records";
import { commandIn, testGoldenScripts, type Options } from "../script.golden.fixture.ts";
import { addPartitions } from "./add-partitions.ts";
import { describeTransaction } from "./describe-transaction.ts";
import { endTransactionV2 } from "./end-transaction-v2.ts";
import { endTransaction } from "./end-transaction.ts";
import { initProducerId } from "./init-producer-id.ts";
import { listTransactions } from "./list-transactions.ts";
import type { ProducerIdentity } from "./transaction-metadata.ts";
import { nameOf, partitionNamed, TransactionRig } from "./transaction.fixture.ts";
import { transactionStateById } from "./transaction-state.ts";

// Golden tests of the transactional id `t`. Each block has commands, a "----" line and the expected
// output: responses, the markers sent, and the records written. A producer uses the id and epoch
// from its last response, unless `at=id/epoch` overrides them.
const directory = new URL("./testdata/", import.meta.url);
const ID = "t";

type Identity = Pick<ProducerIdentity, "producerId" | "producerEpoch">;

/** A running script, with the producer identities by name and the output of the current block. */
class GoldenScript {
  readonly rig = new TransactionRig();
  readonly output: string[] = [];
  readonly #identities = new Map<string, Identity>();
  #batches = 0;

  constructor() {
    this.rig.partitions.onMarker = ({ outcome, ...marker }, partition) => {
      const { producerId, producerEpoch, coordinatorEpoch, transactionVersion } = marker;
      this.#noteRecords();
      this.output.push(
        `  marker ${outcome} ${producerId}/${producerEpoch} to ${partition}, ` +
          `coordinator ${coordinatorEpoch}, version ${transactionVersion}`,
      );
    };
  }

  async perform(line: string): Promise<void> {
    const { name, args, options } = commandIn(line);
    const isCommand = Object.hasOwn(this.#commands, name);
    if (isCommand) await this.#commands[name]!(args, options);
    else this.#runCommand(name, args, options);
    this.#noteRecords();
    const durable = this.rig.durable();
    if (durable !== undefined) assert.deepEqual(this.rig.replayed(), durable);
  }

  #runCommand(name: string, [verb = "", ...partitions]: readonly string[], options: Options): void {
    const runCommand = this.#verbs[verb];
    assert.ok(runCommand !== undefined, `unknown command: ${verb}`);
    runCommand(name, partitions, options);
  }

  readonly #commands: Readonly<
    Record<string, (args: readonly string[], options: Options) => void | Promise<void>>
  > = {
    advance: ([ms]) => this.rig.clock.advance(Number(ms)),
    set: (_args, options) => {
      for (const [key, value] of Object.entries(options)) {
        assert.ok(key in this.rig.config, `unknown configuration key: ${key}`);
        Object.assign(this.rig.config, { [key]: Number(value) });
      }
    },
    restart: () => this.rig.restart(),
    hold: () => {
      this.rig.log.isHolding = true;
    },
    synced: () => this.rig.log.sync(),
    "fail-next-append": ([error]) => {
      this.rig.log.nextError = error as ErrorName;
    },
    "hold-markers": () => {
      this.rig.partitions.isHolding = true;
    },
    respond: ([partition = "", error = "NONE"]) =>
      this.rig.partitions.respond(partition, error as ErrorName),
    "refuse-next-marker": ([partition = "", error = ""]) => {
      this.rig.partitions.refusals.set(partition, error as ErrorName);
    },
    "delete-topic": ([topic = ""]) => {
      this.rig.partitions.deletedTopics.add(topic);
    },
    /** Sets the epoch as if the producer had ended 32766 transactions. */
    exhaust: () => {
      this.rig.submit<void>(
        ({ state, step }, to) => {
          const metadata = { ...state.transactions.get(ID)!, producerEpoch: 32_766 };
          step.write({ transactionalId: ID, metadata });
          step.reply(to, undefined);
          for (const name of this.#identities.keys()) this.#identities.set(name, metadata);
        },
        { errorResponse: () => {}, done: () => {} },
      );
    },
    "no-producer-ids": () => {
      this.rig.hasProducerIds = false;
    },
    describe: () =>
      this.rig.submit<string>(
        ({ state, step }, to) => {
          const { topics, ...found } = describeTransaction(state, ID);
          const partitions = topics.flatMap(({ topic, partitions: indexes }) =>
            indexes.map((partition) => nameOf({ topic, partition })),
          );
          const who = `${found.producerId}/${found.producerEpoch}`;
          const text = `${found.transactionState} ${who} [${partitions.join(", ")}]`;
          step.reply(to, found.errorCode === 0 ? text : `error ${found.errorCode}`);
        },
        { errorResponse: (error) => error, done: (state) => this.output.push(`t is ${state}`) },
      ),
    list: (states, { longer = "-1" }) =>
      this.rig.submit<string>(
        ({ state, step }, to) => {
          const filter = {
            producerIds: new Set<number>(),
            states: new Set(states),
            durationMs: Number(longer),
            ids: undefined,
          };
          const listed = listTransactions(state, filter, step.nowMs);
          const text = listed.map((each) => `${each.transactionalId} ${each.transactionState}`);
          step.reply(to, `[${text.join(", ")}]`);
        },
        {
          errorResponse: (error) => error,
          done: (listed) => this.output.push(`listed: ${listed}`),
        },
      ),
  };

  readonly #verbs: Readonly<
    Record<string, (name: string, partitions: readonly string[], options: Options) => void>
  > = {
    init: (name, _none, { timeout = "60000", at }) => {
      const expected = at === undefined ? undefined : identityAt(at);
      const call = { transactionalId: ID, timeoutMs: Number(timeout), expected };
      this.rig.identify(
        (context, to) => initProducerId(context, { ...call, to }),
        (identity) => this.#identified(name, identity),
      );
    },
    // Sends AddPartitionsToTxn v0-3, or with `version=5` the request that a broker sends.
    add: (name, partitions, { version = "3", at }) => {
      const call = {
        transactionalId: ID,
        ...this.#who(name, at),
        partitions: partitions.map(partitionNamed),
        clientTransactionVersion: Number(version) > 3 ? 2 : 0,
      };
      this.rig.submit<ErrorName>(
        (context, to) => context.step.reply(to, addPartitions(context, call)),
        {
          errorResponse: (error) => error,
          done: (error) => this.output.push(`${name} <- ${error}`),
        },
      );
    },
    produce: (name, partitions, { at }) => this.#write({ name, verifyOnly: false, at }, partitions),
    verify: (name, partitions, { at }) => this.#write({ name, verifyOnly: true, at }, partitions),
    commit: (name, _none, options) => this.#end({ name, outcome: "COMMIT" }, options),
    abort: (name, _none, options) => this.#end({ name, outcome: "ABORT" }, options),
  };

  #write(
    how: { readonly name: string; readonly verifyOnly: boolean; readonly at: string | undefined },
    partitions: readonly string[],
  ): void {
    const { name, verifyOnly, at } = how;
    const who = { transactionalId: ID, ...this.#who(name, at), verifyOnly };
    this.rig.coordinator.addOrVerifyPartitions(
      { ...who, partitions: partitions.map(partitionNamed) },
      (errors) => this.output.push(`${name} <- ${errors.join(", ")}`),
    );
  }

  /** Sends EndTxn v5, or with `version=4` the request that older clients send. */
  #end(
    { name, outcome }: { readonly name: string; readonly outcome: "COMMIT" | "ABORT" },
    { version = "5", at }: Options,
  ): void {
    const call = { transactionalId: ID, ...this.#who(name, at), outcome };
    this.rig.identify(
      (context, to) =>
        (Number(version) >= 5 ? endTransactionV2 : endTransaction)(context, { ...call, to }),
      (identity) => this.#identified(name, identity),
    );
  }

  #identified(name: string, { error, ...identity }: ProducerIdentity): void {
    const { producerId, producerEpoch } = identity;
    if (producerId >= 0) this.#identities.set(name, identity);
    const now = producerId < 0 ? "" : `, now ${producerId}/${producerEpoch}`;
    this.output.push(`${name} <- ${error}${now}`);
  }

  #who(name: string, at: string | undefined): Identity {
    if (at !== undefined) return identityAt(at);
    return this.#identities.get(name) ?? { producerId: -1, producerEpoch: -1 };
  }

  #noteRecords(): void {
    for (const batch of this.rig.log.batches.slice(this.#batches)) {
      this.output.push(`  ${batchText(batch)}`);
    }
    this.#batches = this.rig.log.batches.length;
  }
}

function identityAt(at: string): Identity {
  const [producerId, producerEpoch] = at.split("/").map(Number);
  return { producerId: producerId!, producerEpoch: producerEpoch! };
}

function batchText(bytes: Uint8Array): string {
  const records = [...batchesIn(bytes)]
    .flatMap((batch) => readRecords(batch))
    .map(({ key, value }) => decodeTransactionRecord(key!, value))
    .map(({ key, version, value }) =>
      value === null
        ? `${key.transactionalId} is forgotten`
        : `${key.transactionalId} ${valueText(value)}, value v${version}`,
    );
  return `batch: ${records.join("; ")}`;
}

/** Formats a record value, omitting timestamps and fields that have their usual values. */
function valueText(value: TransactionLogValue): string {
  const partitions = value.transactionPartitions?.flatMap(({ topic, partitionIds }) =>
    partitionIds.map((partition) => nameOf({ topic, partition })),
  );
  const { producerId, producerEpoch, previousProducerId, nextProducerId } = value;
  return [
    `${transactionStateById(value.transactionStatus)} ${producerId}/${producerEpoch}`,
    ` [${partitions?.join(", ") ?? "null"}]`,
    previousProducerId === producerId ? "" : `, previous id ${previousProducerId}`,
    nextProducerId === -1 ? "" : `, next id ${nextProducerId}`,
    value.transactionTimeoutMs === 60_000 ? "" : `, time-out ${value.transactionTimeoutMs}`,
    value.clientTransactionVersion === 0 ? "" : `, client ${value.clientTransactionVersion}`,
  ].join("");
}

testGoldenScripts(directory, () => new GoldenScript());
