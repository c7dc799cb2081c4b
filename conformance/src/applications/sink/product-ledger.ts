import assert from "node:assert/strict";
import type { Kafka, Producer, RecordMetadata } from "@naru/client";
import { SeededRandom } from "@naru/harness/seeded-random";
import { deadLetters } from "@naru/listener";
import { products, type Database } from "../../../../examples/postgres-sink/src/sink.ts";

/** Each key has a few nearby records and none later, so no later record hides a lost one. */
const [RECORDS_PER_KEY, ACTIVE_KEY_COUNT] = [4, 30];
const [BAD_SHARE, TOMBSTONE_SHARE] = [0.02, 0.2];

const badValues = [
  '{"name":"negative","cents":-1}',
  '{"cents":1}',
  '{"name":"fraction","cents":1.5}',
  '{"name":"overflow","cents":3000000000}',
  '{"name":"\\u0000","cents":1}',
  '{"name":"\\ud800","cents":1}',
  "[]",
  "not JSON",
];

export interface Change {
  readonly key: string | null;
  readonly value: string | null;
  readonly isBad?: boolean;
}

export function upsert(key: string | null, cents: number): Change {
  return { key, value: JSON.stringify({ name: `"é" \\ (${cents}),`, cents }) };
}

export function tombstone(key: string): Change {
  return { key, value: null };
}

export function badChanges(key: string): Change[] {
  return badValues.map((value) => ({ key, value, isBad: true }));
}

/** Sends changes, and derives the expected table and dead letters from them. */
export class ProductLedger {
  readonly #kafka: Kafka;
  readonly #producer: Producer;
  readonly #random = new SeededRandom(Number(process.env["NARU_CONFORMANCE_SEED"] ?? 1));
  /** The acknowledged changes in send order, by "partition:offset". */
  readonly #sent = new Map<string, Change>();

  constructor(kafka: Kafka) {
    this.#kafka = kafka;
    this.#producer = kafka.producer();
  }

  get sentCount(): number {
    return this.#sent.size;
  }

  async send(changes: readonly Change[]): Promise<RecordMetadata[]> {
    const sent = await Promise.all(
      changes.map(({ key, value }) => this.#producer.send({ topic: products.name, key, value })),
    );
    for (const [index, { partition, offset }] of sent.entries())
      this.#sent.set(`${partition}:${offset}`, changes[index]!);
    return sent;
  }

  async sendRandom(count: number): Promise<void> {
    await this.send(Array.from({ length: count }, (_, at) => this.#change(this.sentCount + at)));
  }

  /**
   * Checks that the table has the last good record of each key. Every dead letter must be bad, and
   * every bad record must be a dead letter unless a good record of its key follows.
   */
  async audit(database: Database): Promise<string> {
    const lastGood = new Map<string | null, Change>();
    const required = new Map<string | null, string[]>();
    for (const [position, change] of this.#sent) {
      const { key, isBad } = change;
      required.set(key, isBad ? [...(required.get(key) ?? []), position] : []);
      if (!isBad) lastGood.set(key, change);
    }

    const { rows } = await database.query("SELECT id, name, cents FROM products");
    const expected = [...lastGood.values()].flatMap(({ key, value }) =>
      value === null ? [] : [{ id: key, ...(JSON.parse(value) as object) }],
    );
    const [found, wanted] = [rows, expected].map(
      (table) => new Set(table.map((row) => JSON.stringify(row))),
    ) as [Set<string>, Set<string>];

    const letters = await this.#readDeadLetters();
    const errors = {
      missingRows: [...wanted].filter((row) => !found.has(row)),
      wrongRows: [...found].filter((row) => !wanted.has(row)),
      missingDeadLetters: [...required.values()].flat().filter((each) => !letters.includes(each)),
      goodDeadLetters: letters.filter((each) => this.#sent.get(each)?.isBad !== true),
    };
    for (const [kind, cases] of Object.entries(errors))
      assert.ok(cases.length === 0, `${cases.length} ${kind}: ${cases.slice(0, 5).join(" ")}`);

    const badCount = [...this.#sent.values()].filter(({ isBad }) => isBad).length;
    const distinctCount = new Set(letters).size;
    return (
      `${this.sentCount} records, ${rows.length} rows, ${distinctCount} dead letters, ` +
      `${letters.length - distinctCount} repeated, ${badCount - distinctCount} superseded`
    );
  }

  /** Returns the source position of each dead letter. */
  async #readDeadLetters(): Promise<string[]> {
    const positions: string[] = [];
    for await (const { origin, record } of deadLetters(this.#kafka, `${products.name}-dlt`)) {
      const position = `${origin?.partition}:${origin?.offset}`;
      assert.equal(record.value?.toString() ?? null, this.#sent.get(position)?.value);
      positions.push(position);
    }
    return positions;
  }

  #change(index: number): Change {
    const random = this.#random;
    const key = `product-${Math.floor(index / RECORDS_PER_KEY) + random.below(ACTIVE_KEY_COUNT)}`;
    if (random.chance(BAD_SHARE)) return random.pick(badChanges(key));
    return random.chance(TOMBSTONE_SHARE) ? tombstone(key) : upsert(key, index);
  }
}
