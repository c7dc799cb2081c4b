import assert from "node:assert/strict";
import { test } from "node:test";
import { bySize } from "@naru/harness/test-size";
import * as fc from "fast-check";
import { addPartitions } from "./add-partitions.ts";
import { endTransactionV2 } from "./end-transaction-v2.ts";
import { endTransaction } from "./end-transaction.ts";
import { initProducerId } from "./init-producer-id.ts";
import type { ProducerIdentity, TransactionMetadata } from "./transaction-metadata.ts";
import { partitionNamed, TransactionRig } from "./transaction.fixture.ts";
import { isPrepared, isValidTransition } from "./transaction-state.ts";

const ids = ["t", "u"] as const;
const producers = ["a", "b"] as const;
const partitions = ["orders-0", "orders-1", "payments-0"] as const;

type Producer = (typeof producers)[number];
type Identity = Pick<ProducerIdentity, "producerId" | "producerEpoch">;

const who = { id: fc.constantFrom(...ids), producer: fc.constantFrom(...producers) };
const isV2 = fc.boolean();

const actions = fc.oneof(
  fc.record({ kind: fc.constant("init" as const), ...who, recovers: fc.boolean() }),
  fc.record({
    kind: fc.constant("add" as const),
    ...who,
    isV2,
    where: fc.constantFrom(...partitions),
  }),
  fc.record({
    kind: fc.constant("add" as const),
    ...who,
    isV2,
    where: fc.constantFrom(...partitions),
  }),
  fc.record({
    kind: fc.constant("end" as const),
    ...who,
    isV2,
    outcome: fc.constantFrom("COMMIT" as const, "ABORT" as const),
    /** How many epochs old the request is, to simulate a delayed request. */
    epochsAgo: fc.constantFrom(0, 0, 0, 1, 2),
  }),
  fc.record({ kind: fc.constant("exhaust" as const), ...who }),
  fc.record({
    kind: fc.constant("advance" as const),
    ms: fc.constantFrom(1, 5_000, 40_000, 90_000),
  }),
  fc.record({ kind: fc.constant("write-marker" as const), where: fc.constantFrom(...partitions) }),
  fc.record({ kind: fc.constant("hold" as const), isHolding: fc.boolean() }),
  fc.record({ kind: fc.constant("fail-append" as const) }),
  fc.record({ kind: fc.constant("restart" as const) }),
  fc.record({ kind: fc.constant("level" as const), level: fc.constantFrom(1, 2) }),
);
type Action = typeof actions extends fc.Arbitrary<infer A> ? A : never;
type ActionOf<Kind extends Action["kind"]> = Extract<Action, { kind: Kind }>;
type Transactions = ReadonlyMap<string, TransactionMetadata>;

/**
 * Drives producers that share two transactional ids, and checks the invariants after each action.
 */
class World {
  readonly rig = new TransactionRig();
  readonly #identities = new Map<string, Identity>();
  /** The live state at each log length, in batches. */
  readonly #liveStates = new Map<number, Transactions>();
  /** How each transaction of a version 2 client ended, by its producer id and epoch. */
  readonly #outcomes = new Map<string, string>();

  constructor() {
    this.rig.partitions.onMarker = (marker) => {
      if (marker.transactionVersion < 2) return;
      const transaction = `${marker.producerId}/${marker.producerEpoch}`;
      const outcome = this.#outcomes.get(transaction) ?? marker.outcome;
      assert.equal(marker.outcome, outcome, `the markers of ${transaction} must agree`);
      this.#outcomes.set(transaction, outcome);
    };
  }

  async act(action: Action): Promise<void> {
    const before = new Map(this.rig.state()?.transactions);
    await this.#do(action);
    this.#checkFenced(action, before);
    this.#check();
  }

  async #do(action: Action): Promise<void> {
    switch (action.kind) {
      case "init":
        this.#init(action);
        break;
      case "add":
        this.#add(action);
        break;
      case "end":
        this.#end(action);
        break;
      case "exhaust":
        this.#exhaust(action);
        break;
      case "advance":
        await this.rig.clock.advance(action.ms);
        break;
      case "write-marker":
        this.rig.partitions.respond(action.where, "NONE");
        break;
      case "hold":
        this.rig.partitions.isHolding = action.isHolding;
        break;
      case "fail-append":
        this.rig.log.nextError = "NOT_ENOUGH_REPLICAS";
        break;
      case "restart":
        this.rig.restart();
        break;
      case "level":
        this.rig.config.transactionVersion = action.level;
        break;
    }
  }

  #init({ id, producer, recovers }: ActionOf<"init">): void {
    const expectedIdentity = this.#identityOf(id, producer);
    const expected = recovers && expectedIdentity.producerId >= 0 ? expectedIdentity : undefined;
    const call = { transactionalId: id, timeoutMs: 30_000, expected };
    this.rig.identify(
      (context, to) => initProducerId(context, { ...call, to }),
      (identity) => this.#onResponse(id, producer, identity),
    );
  }

  #add({ id, producer, isV2: bumps, where }: ActionOf<"add">): void {
    const call = {
      transactionalId: id,
      ...this.#identityOf(id, producer),
      partitions: [partitionNamed(where)],
      clientTransactionVersion: bumps ? 2 : 0,
    };
    this.rig.submit<void>(
      (context, to) => {
        addPartitions(context, call);
        context.step.reply(to, undefined);
      },
      { errorResponse: () => {}, done: () => {} },
    );
  }

  #end({ id, producer, isV2: bumps, outcome, epochsAgo }: ActionOf<"end">): void {
    const { producerId, producerEpoch } = this.#identityOf(id, producer);
    const who = { producerId, producerEpoch: producerEpoch - epochsAgo };
    const before = this.rig.state()?.transactions.get(id);
    this.rig.identify(
      (context, to) => {
        const call = { transactionalId: id, ...who, outcome, to };
        (bumps ? endTransactionV2 : endTransaction)(context, call);
        const isItsOwn = before?.producerEpoch === who.producerEpoch;
        if (before?.state !== "Ongoing" || isItsOwn) return;
        assert.equal(
          context.state.transactions.get(id),
          before,
          "a stale EndTxn must not end the current transaction",
        );
      },
      (identity) => this.#onResponse(id, producer, identity),
    );
  }

  /** Sets the epoch as if the producer had ended 32766 transactions. */
  #exhaust({ id }: ActionOf<"exhaust">): void {
    this.rig.submit<void>(
      ({ state, step }, to) => {
        const metadata = state.transactions.get(id);
        if (metadata?.state === "Ongoing") {
          const producerEpoch = Math.max(metadata.producerEpoch, 32_766);
          step.write({ transactionalId: id, metadata: { ...metadata, producerEpoch } });
        }
        step.reply(to, undefined);
      },
      { errorResponse: () => {}, done: () => {} },
    );
  }

  #identityOf(id: string, producer: Producer): Identity {
    return this.#identities.get(`${producer} of ${id}`) ?? { producerId: -1, producerEpoch: -1 };
  }

  #onResponse(
    id: string,
    producer: Producer,
    { error, producerId, producerEpoch }: ProducerIdentity,
  ) {
    if (error !== "NONE" || producerId < 0) return;
    this.#identities.set(`${producer} of ${id}`, { producerId, producerEpoch });
  }

  /** Asserts that an abort by the coordinator fences the producer with a new epoch or id. */
  #checkFenced({ kind }: Action, before: Transactions): void {
    if (kind !== "advance" && kind !== "init") return;
    for (const [id, { state, producerId, producerEpoch }] of before) {
      const after = this.rig.state()?.transactions.get(id);
      if (state !== "Ongoing" || after === undefined || after.state === "Ongoing") continue;
      const isFenced = after.producerId !== producerId || after.producerEpoch > producerEpoch;
      assert.ok(isFenced, `${id} was aborted without fencing epoch ${producerEpoch}`);
    }
  }

  #check(): void {
    const live = this.rig.durable();
    if (live === undefined) return;
    this.#liveStates.set(this.rig.log.batches.length, live);
    assert.deepEqual(this.rig.replayed(), live);
  }

  /** Asserts that each log prefix replays to the state at that time, through valid transitions. */
  checkHistory(): void {
    for (const [count, live] of this.#liveStates) assert.deepEqual(this.rig.replayed(count), live);
    let before: Transactions = new Map();
    for (let count = 1; count <= this.rig.log.batches.length; count += 1) {
      const after = this.rig.replayed(count);
      for (const [id, metadata] of after) checkStep(before.get(id), metadata);
      before = after;
    }
  }
}

function sameText(metadata: TransactionMetadata): string {
  return JSON.stringify({ ...metadata, partitions: [...metadata.partitions] });
}

function checkStep(before: TransactionMetadata | undefined, after: TransactionMetadata): void {
  if (before === undefined) {
    assert.deepEqual([after.state, after.producerEpoch], ["Empty", 0]);
    return;
  }
  if (sameText(before) === sameText(after)) return;
  const bumps = after.clientTransactionVersion === 2 && isPrepared(after.state);
  if (bumps) assert.equal(after.producerEpoch, before.producerEpoch + 1);
  assert.ok(
    isPrepared(after.state) || after.nextProducerId === -1,
    "next id outside a prepare state",
  );
  assert.ok(isValidTransition(after.state, before.state), `${before.state} to ${after.state}`);
  if (before.producerId === after.producerId) {
    assert.ok(after.producerEpoch >= before.producerEpoch, "epochs never decrease");
  } else {
    assert.ok(after.producerId > before.producerId, "producer ids are never reused");
    assert.equal(after.producerEpoch, 0);
  }
}

// Goal: for any producer behaviour and coordinator failure, epochs never decrease, state
// transitions are valid, a transaction's markers agree, and the log matches the live state.
// Method: two producers share two ids and act randomly, with some stale requests. Markers are
// delayed, appends fail and the coordinator restarts. Every prefix of the log is replayed.
test("epochs never decrease, transitions are valid, markers agree, and every log prefix replays correctly", async () => {
  await fc.assert(
    fc.property(fc.array(actions, { minLength: 20, maxLength: 80, size: "max" }), async (list) => {
      const world = new World();
      for (const action of list) await world.act(action);
      world.checkHistory();
    }),
    { numRuns: bySize({ small: 30, medium: 150 }) },
  );
});
