// Goal: both engines meet the contract of `Storage`.
import assert from "node:assert/strict";
import * as fs from "node:fs";
import { after, test } from "node:test";
import * as fc from "fast-check";
import { run, RunningProcess } from "@naru/harness/processes";
import { slow } from "@naru/harness/test-size";
import { MemoryStorage, type Row, type Storage } from "../state/storage.ts";
import { engines, removeStores, StoreOnDisk } from "./engines.fixture.ts";
import { commitNext, verifiedCommit } from "./numbered-commits.fixture.ts";

after(removeStores);

const writer = ["--conditions=@naru/source", `${import.meta.dirname}/testdata/commit-forever.ts`];
const text = fc.string({ unit: fc.constantFrom("\0", "\x01", "a", "\xff"), maxLength: 2 });
// RocksDB shortens keys after 1,024 bytes, and its library cannot take more than 4,096.
const key = fc
  .tuple(fc.constantFrom(0, 0, 1_023, 1_024, 5_000), text)
  .map(([length, tail]) => "a".repeat(length) + tail);
const value = fc.option(fc.oneof(text, text, fc.constant("\xe9".repeat(70_000))));
const step = fc.record({
  action: fc.constantFrom(
    ...Array<string>(12).fill("write"),
    "commit",
    "commit",
    "reopen",
    "clear",
  ),
  write: fc.record({ key, value, timestamp: fc.constantFrom(-1, 0, 1.8e12) }),
  range: fc.record({ from: key, to: fc.option(key, { nil: undefined }) }),
});

function modelOf(rows: Iterable<Row>, checkpoint: Storage["checkpoint"]): MemoryStorage {
  const model = Object.assign(new MemoryStorage(), { checkpoint });
  for (const row of rows) model.write({ ...row });
  return model;
}

for (const engine of Object.values(engines)) {
  test(`${engine.name} reads its own writes, and reopens at its last commit`, async () => {
    const property = fc.property(fc.array(step, { minLength: 50 }), (steps) => {
      const files = new StoreOnDisk(engine);
      let [storage, model, committed] = [files.open(), new MemoryStorage(), new MemoryStorage()];

      for (const [offset, { action, write, range }] of steps.entries()) {
        for (const each of [storage, model]) {
          if (action === "write") each.write({ ...write });
          if (action === "commit") each.commit({ topicId: "t", offsets: { 0: offset } });
          if (action === "clear") each.clear();
        }
        if (action === "reopen") {
          storage.close();
          [storage, model] = [files.open(), committed];
        }
        if (action !== "write") committed = modelOf(model.range({ from: "" }), model.checkpoint);

        assert.deepEqual(storage.checkpoint, model.checkpoint);
        assert.deepEqual(storage.get(range.from), model.get(range.from));
        assert.deepEqual([...storage.range(range)], [...model.range(range)]);
      }
      storage.close();
    });
    await fc.assert(property, { numRuns: 8 });
  });

  test(`${engine.name} moves a damaged store without a changelog aside`, () => {
    const files = new StoreOnDisk(engine, { isRestorable: false });
    const header = engine.name === "sqlite" ? "" : "/CURRENT";

    for (const number of [1, 2]) {
      const storage = files.open();
      assert.equal(commitNext(storage), 1);
      storage.close();
      fs.writeFileSync(files.path + header, "damage".repeat(1_000));

      const aside = files.damagedPrefix + number;
      const message = new RegExp(`restarts empty. It was moved to .*damaged-${number}\\.$`);
      assert.throws(() => files.open(), { code: "STORE_DAMAGED", message });
      assert.match(fs.readFileSync(aside + header, "utf8"), /^damage/);
    }
  });

  for (const isRestorable of engine.name === "sqlite" ? [false] : [true, false]) {
    const title = `${engine.name} ${isRestorable ? "with" : "without"} a changelog`;
    const argsOf = ({ path }: StoreOnDisk) => [...writer, engine.name, path, `${isRestorable}`];

    /** Only a store with a changelog may lose commits, and at most 4 MiB of them here. */
    const assertHasCommits = (files: StoreOnDisk, lastPrinted: number): void => {
      const storage = files.open();
      const number = verifiedCommit(storage);
      assert.ok(number >= lastPrinted - (isRestorable ? 15 : 0), `${number} of ${lastPrinted}`);
      storage.close();
    };

    test(`${title} has one whole commit after each kill -9`, slow, async () => {
      const files = new StoreOnDisk(engine, { isRestorable });
      for (const commitCount of [1, 13, 14, 29]) {
        const child = new RunningProcess(process.execPath, argsOf(files));
        await child.line(commitCount - 1);
        child.signal("SIGKILL");
        await child.exited;

        assertHasCommits(files, Number(child.stdout.trim().split("\n").at(-1)));
      }
    });

    const needsShell = { skip: slow.skip || process.platform === "win32" };
    test(`${title} fails when its files cannot grow, and keeps a commit`, needsShell, async () => {
      const files = new StoreOnDisk(engine, { isRestorable });
      const limited = ["-c", 'ulimit -f 2000; exec "$@"', "bash", process.execPath];

      const lines = (await run("bash", [...limited, ...argsOf(files)])).stdout.trim().split("\n");

      assert.equal(lines.at(-1), "STORE_FAILED");
      assertHasCommits(files, Number(lines.at(-2)));
    });
  }
}
