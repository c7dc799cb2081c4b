// Restores and migrations that take several commits, with real files and a simulated broker.
import assert from "node:assert/strict";
import * as fs from "node:fs";
import { after, test } from "node:test";
import { topic, type Serde } from "@naru/client";
import { slow } from "@naru/harness/test-size";
import { newDirectory, removeAllDirectories } from "@naru/harness/temp-directories";
import { nodeRuntime } from "@naru/runtime/node";
import { StreamsBuilder, StreamsError } from "@naru/streams";
import { engines } from "../src/node/engines.fixture.ts";
import type { Storage, StorageEngine } from "../src/state/storage.ts";
import { input, listOf, output, StreamsFixture, text } from "./test-cluster.ts";

after(removeAllDirectories);

/** Pads three letters in the store, so that 20 rows exceed the 8 MiB of one commit. */
const padding: Serde<string> = {
  serialize: (value) => Buffer.alloc(500_000, value),
  deserialize: (bytes) => Buffer.from(bytes.subarray(0, 3)).toString(),
};
const padded = topic(input.name, { ...text, value: padding });
const settings = { isRestorable: false, clock: nodeRuntime().clock };
const keys = Array.from({ length: 20 }, (_, index) => `k${(index * 7) % 20}`);

/** The file of an application's only store. */
class StoreFile {
  readonly directory = newDirectory("store");
  readonly #engine: StorageEngine;
  writtenKeys: string[] = [];

  constructor(engine: StorageEngine = engines.sqlite) {
    this.#engine = engine;
  }

  /** Returns the options of an instance whose disk is full after `commitCount` commits. */
  options({ commitCount = Infinity, capacityBytes = Infinity } = {}) {
    this.writtenKeys = [];
    const openStorage = (): Storage => {
      const file = this.#engine.open(`${this.directory}/rows.${this.#engine.name}`, settings);
      const [write, commit] = [file.write.bind(file), file.commit.bind(file)];
      const openSpillFile = file.openSpillFile?.bind(file);

      if (openSpillFile !== undefined)
        Object.assign(file, { openSpillFile: () => ({ ...openSpillFile(), capacityBytes }) });
      file.write = (row) => {
        this.writtenKeys.push(row.key);
        write(row);
      };
      file.commit = (checkpoint) => {
        if (commitCount-- <= 0) throw new StreamsError("STORE_FAILED", "The disk is full.");
        commit(checkpoint);
      };
      return file;
    };
    return { openStorage, consumer: { maxPollRecords: 1 } };
  }
}

test(
  "a large restore writes each key once and in order, and survives an interrupted merge",
  slow,
  () =>
    StreamsFixture.run(1, async (fixture) => {
      const builder = new StreamsBuilder();
      const table = builder.table(padded, { store: "rows" });
      const commit = (offset: number) =>
        fixture.kafka
          .admin()
          .alterConsumerGroupOffsets("app", [{ topic: input.name, partition: 0, offset }]);
      // The task never processes a record, because its other input stays empty.
      builder
        .stream(output)
        .merge(table.toStream())
        .foreach(() => {});
      const optimized = { topologyOptimization: "all", maxTaskIdleMs: 3_600_000 } as const;
      const restore = async (options: ReturnType<StoreFile["options"]>): Promise<string[]> => {
        await using streams = await fixture.start(builder, { ...optimized, ...options });
        const rows = await listOf(streams.store(table).all());
        return rows.map(([key, value]) => `${key}=${value}`);
      };

      for (const value of ["old", "new"]) await fixture.send(keys.map((key) => [key, value]));
      await fixture.send([["k0", null]]);
      await commit(41);
      const expected = keys
        .slice(1)
        .sort()
        .map((key) => `${key}=new`);

      const whole = new StoreFile();
      assert.deepEqual(await restore(whole.options()), expected);
      assert.deepEqual(whole.writtenKeys, keys.toSorted());
      assert.deepEqual(fs.readdirSync(whole.directory), ["rows.sqlite"]);

      const [resumed, rewound] = [new StoreFile(), new StoreFile()];
      for (const file of [resumed, rewound])
        await assert.rejects(restore(file.options({ commitCount: 1 })), { code: "STORE_FAILED" });
      assert.deepEqual(await restore(resumed.options({ capacityBytes: 1 })), expected);
      assert.ok(resumed.writtenKeys.length > keys.length, "a full spill file is merged early");

      await commit(1);
      assert.deepEqual(await restore(rewound.options()), ["k0=old"]);
    }),
);

for (const engine of Object.values(engines)) {
  test(
    `a ${engine.name} store without a changelog keeps its windows when the disk fills during a migration`,
    slow,
    () =>
      StreamsFixture.run(1, async (fixture) => {
        const file = new StoreFile(engine);
        const timestamp = fixture.sim.clock.nowMs();
        const deploy = async (graceMs: number, commitCount?: number, sent: string[] = []) => {
          const builder = new StreamsBuilder();
          const table = builder
            .stream(padded)
            .groupByKey()
            .windowedBy({ sizeMs: 60_000, graceMs })
            .reduce((_, value) => value, { store: { name: "rows", logging: false } });
          await using streams = await fixture.start(builder, {
            ...file.options({ commitCount }),
            processingGuarantee: "exactly_once_v2",
          });
          await fixture.send(sent.map((key) => [key, "row", timestamp]));

          const store = streams.store(table);
          const found = keys.map((key) => listOf(store.fetch(key, timestamp - 60_000, timestamp)));
          return (await Promise.all(found)).flat().length;
        };
        await deploy(1_000, Infinity, keys);
        assert.equal(await deploy(1_000, 0), keys.length, "unchanged settings need no commit");

        await assert.rejects(deploy(9_000, 1), { code: "STORE_FAILED" });
        assert.equal(await deploy(1_000), keys.length);
        assert.equal(await deploy(0), keys.length);
      }),
  );
}
