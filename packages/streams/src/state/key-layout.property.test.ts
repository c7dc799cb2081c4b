// Goal: after any changes of settings, a kept and a restored store agree on all retained rows.
// Each deployment may follow a release that records no layout, and migrations that were killed.
import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { serdes, type Payload } from "@naru/client";
import { asBuffer } from "../bytes/bytes.ts";
import { windowedSerdes, type Windowed } from "../bytes/windowed-serdes.ts";
import { NO_HEADERS, type InputRecord } from "../stream-record.ts";
import { keyLayoutOf, KeyMigration } from "./key-layout.ts";
import { SegmentedStore } from "./segmented-store.ts";
import { MemoryStorage, type Checkpoint, type Row } from "./storage.ts";
import { storeOptions } from "./store-options.fixture.ts";
import type { Store } from "./store.ts";
import { SuppressStore } from "./suppress-store.ts";
import { TaskOffsetMetadata } from "./task-offset-metadata.ts";

const kinds = ["window", "join", "session", "suppress"] as const;
const BATCH_BYTES = 200;

class KillableStorage extends MemoryStorage {
  #committed: Row[] = [];

  override commit(checkpoint: Checkpoint): void {
    this.#committed = [...this.range({ from: "" })];
    super.commit(checkpoint);
  }

  kill(): void {
    const { checkpoint } = this;
    this.clear();
    for (const row of this.#committed) this.write(row);
    this.checkpoint = checkpoint;
  }
}

/** One store across deployments. `spanMs` is both its window size and its retention. */
class History {
  readonly storage = new KillableStorage();
  readonly changelog: InputRecord[] = [];
  readonly #marks = new TaskOffsetMetadata();
  readonly #kind: (typeof kinds)[number];

  constructor(kind: (typeof kinds)[number]) {
    this.#kind = kind;
  }

  open(spanMs: number, storage: MemoryStorage = this.storage): Store {
    const kind = this.#kind === "join" ? "window" : this.#kind;
    const shape = { sizeMs: spanMs, retentionMs: spanMs, retainDuplicates: this.#kind === "join" };
    const options = storeOptions(storage, kind === "suppress" ? { kind } : { kind, ...shape });
    if (kind !== "suppress")
      return new SegmentedStore({ ...options, marks: this.#marks, cacheMaxBytes: 0 });

    const key = windowedSerdes.time(serdes.string, spanMs);
    return new SuppressStore({ ...options, spec: { ...options.spec, key } });
  }

  /** Kills the migration after `stepCount` rows. Returns the number of rows that it checked. */
  migrate(spanMs: number, stepCount = Infinity): number {
    const migration = new KeyMigration(this.storage, keyLayoutOf(this.open(spanMs).options.spec)!);
    let count = 0;
    while (!migration.isDone && count < stepCount) {
      for (const _ of migration.migrateBatch(BATCH_BYTES)) if ((count += 1) === stepCount) break;
    }

    this.storage.kill();
    return count;
  }

  write(store: Store, key: Windowed<string>, value: string | null): void {
    const offset = this.changelog.length;
    const cause = { timestamp: offset, headers: NO_HEADERS, origin: undefined };
    store.sendToChangelog = (sent) => {
      const bytes = {
        key: asBuffer(sent.key as Payload),
        value: value === null ? null : asBuffer(value),
      };
      this.changelog.push({ ...cause, ...bytes, topic: "t", partition: 0, offset });
    };

    store.put(key, value, cause);
    Array.from(store.flush());
    Array.from(store.checkpoint({ topicId: "t", offsets: { 0: offset + 1 } }));
  }
}

const span = fc.constantFrom(30_000, 60_000, 60_001, 90_000, 300_000, 86_400_000);
const deployment = fc.record({
  spanMs: span,
  recordsLayout: fc.boolean(),
  kills: fc.array(fc.tuple(span, fc.nat(12)), { maxLength: 2 }),
  writes: fc.array(fc.tuple(fc.constantFrom("", "a", "a\0"), fc.nat(12), fc.option(fc.string())), {
    minLength: 6,
  }),
});

for (const kind of kinds) {
  test(`a kept ${kind} store equals a restored one after any changes of settings`, async () => {
    const deployments = fc.array(deployment, { minLength: 2, maxLength: 4 });
    const property = fc.property(deployments, fc.constantFrom(0, 1.8e12), (list, baseMs) => {
      const history = new History(kind);
      let [newestMs, expiredMs] = [0, -1];
      const retained = (store: Store): Row[] =>
        [...store.scan({ from: "" })].filter(
          ({ key }) => !(store instanceof SegmentedStore) || store.timeOf(key) > expiredMs,
        );

      for (const { spanMs, recordsLayout, kills, writes } of list) {
        for (const kill of kills) history.migrate(...kill);
        history.migrate(spanMs);
        assert.equal(history.migrate(spanMs), 0);
        assert.equal(history.storage.checkpoint?.offsets[0] ?? 0, history.changelog.length);

        const [kept, restored] = [history.open(spanMs), history.open(spanMs, new MemoryStorage())];
        for (const record of history.changelog) restored.restore(record);
        assert.deepEqual(retained(kept), retained(restored));

        if (recordsLayout) kept.logged.layout = keyLayoutOf(kept.options.spec)!.name;
        for (const [key, step, value] of writes) {
          const start = baseMs + 20_000 * step;
          const end = kind === "session" ? start : start + spanMs;
          history.write(kept, { key, window: { start, end } }, value);
          newestMs = Math.max(newestMs, start);
        }
        expiredMs = Math.max(expiredMs, newestMs - spanMs);
      }
    });
    await fc.assert(property, { numRuns: 60 });
  });
}

test("a window stored under two layouts keeps its newer row, and its changelog is read again", () => {
  const key = { key: "k", window: { start: 1e12, end: 0 } };
  for (const spanMs of [90_000, 70_000, 80_000]) {
    const history = new History("window");
    history.write(history.open(70_000), key, "older");
    history.write(history.open(90_000), key, "newer");

    history.migrate(spanMs);

    const values = Array.from(history.storage.range({ from: "" }), ({ value }) => value);
    assert.deepEqual([values, history.storage.checkpoint?.offsets], [["newer"], {}]);
  }
});
