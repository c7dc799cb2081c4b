import assert from "node:assert/strict";
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import os from "node:os";
import { after, test, type TestContext } from "node:test";
import { newDirectory, removeAllDirectories } from "@naru/harness/temp-directories";
import { nodeRuntime } from "@naru/runtime/node";
import { engines } from "../node/engines.fixture.ts";
import { streamsSettings, type StreamsOptions } from "../options/streams-options.ts";
import { MemoryStorage } from "../state/storage.ts";
import { storeOptions } from "../state/store-options.fixture.ts";
import type { StoreSpec } from "../state/store-spec.ts";
import { StateDirectory } from "./state-directory.ts";

after(removeAllDirectories);

const { spec } = storeOptions(new MemoryStorage(), { kind: "keyValue" });
const logged = { ...spec, type: "disk" } as const;
const unlogged = { ...logged, logging: false } as const;
const storages = { sqlite: undefined, rocksdb: engines.rocksdb };

/** The state directory of an application with one store. */
class Deployments {
  stateDir = newDirectory("state");
  readonly #store: StoreSpec;
  readonly #restoredFrom: ReadonlyMap<string, unknown>;

  constructor(store: StoreSpec, restoredFrom = new Map<string, unknown>()) {
    this.#store = store;
    this.#restoredFrom = restoredFrom;
  }

  /** Overwrites the store's row with the task's id, and returns its previous value. */
  async run(storage: StreamsOptions["storage"], taskId: string, { isKilled = false } = {}) {
    const settings = streamsSettings({ applicationId: "app", stateDir: this.stateDir, storage });
    const stores = [this.#store];
    const directory = new StateDirectory(nodeRuntime(), settings, stores, this.#restoredFrom);
    const rows = await directory.open(taskId, this.#store);
    const previous = rows.get("k")?.value;
    rows.write({ key: "k", value: taskId, timestamp: 0 });
    rows.commit({ topicId: "", offsets: {} });
    directory.release();

    // A copy of the open store has its last commit in the write-ahead log.
    if (isKilled) {
      const copy = newDirectory("state");
      fs.cpSync(this.stateDir, copy, { recursive: true });
      this.stateDir = copy;
    }
    rows.close();
    return previous;
  }

  filesOf(taskId: string): string[] {
    return fs.readdirSync(`${this.stateDir}/app/1/${taskId}`);
  }
}

for (const [name, storage] of Object.entries(storages)) {
  const other = storage === undefined ? storages.rocksdb : undefined;

  test(`a ${name} store without a changelog follows its renumbered task, also after a crash`, async () => {
    const deployments = new Deployments(unlogged);
    const values = [];
    for (const taskId of ["0_1", "1_1", "1_2", "0_1"])
      values.push(await deployments.run(storage, taskId, { isKilled: true }));

    assert.deepEqual(values, [undefined, "0_1", undefined, "1_1"]);
  });

  test(`a change from ${name} and back uses no outdated files`, async () => {
    const sourceTable = new Deployments(unlogged, new Map([[spec.name, "topic"]]));
    for (const deployments of [new Deployments(logged), sourceTable]) {
      await deployments.run(storage, "0_1");
      assert.equal(await deployments.run(other, "0_1", { isKilled: true }), undefined);

      assert.equal(await deployments.run(storage, "0_1"), undefined);
      assert.deepEqual(deployments.filesOf("0_1"), [`s.${name}`]);
      assert.equal(await deployments.run(storage, "0_1"), "0_1");
    }
  });

  test(`a change from ${name} is rejected for a store without a changelog, in any task`, async () => {
    const deployments = new Deployments(unlogged);
    await deployments.run(storage, "0_1");

    const message = new RegExp(`Its rows are in \\S+0_1/s\\.${name}\\. To keep them, `);
    await assert.rejects(deployments.run(other, "1_1"), { code: "STORE_ENGINE_CHANGED", message });
    assert.equal(await deployments.run(storage, "1_1"), "0_1");
  });
}

test("RocksDB files are not used after a release that knows only SQLite has run", async () => {
  const deployments = new Deployments(logged);
  await deployments.run(storages.rocksdb, "0_1");
  engines.sqlite.open(`${deployments.stateDir}/app/1/0_1/s.sqlite`).close();

  assert.equal(await deployments.run(storages.rocksdb, "0_1"), undefined);
  assert.deepEqual(deployments.filesOf("0_1"), ["s.rocksdb"]);
});

test("a store without a changelog is rejected while it has files of both engines", async () => {
  const deployments = new Deployments(unlogged);
  await deployments.run(storages.rocksdb, "0_1");
  const sqliteFile = `${deployments.stateDir}/app/1/0_1/s.sqlite`;
  engines.sqlite.open(sqliteFile).close();

  for (const storage of Object.values(storages))
    await assert.rejects(deployments.run(storage, "0_1"), /It has rows in both /);

  fs.renameSync(sqliteFile, `${deployments.stateDir}/s.sqlite`);
  assert.equal(await deployments.run(storages.rocksdb, "0_1"), "0_1");
});

const onPosix = { skip: process.platform === "win32" };
const modeOf = (path: string): string => (fs.statSync(path).mode & 0o777).toString(8);

/** Makes a function of `node:fs` fail for some paths, as it does for another user's directory. */
function deny(context: TestContext, name: "chmodSync" | "accessSync", paths: string[]): void {
  const original = fs[name];
  context.mock.method(fs, name, (path: string, mode: number) => {
    if (paths.includes(path)) throw Object.assign(new Error("denied"), { code: "EACCES" });
    original(path, mode);
  });
  syncBuiltinESMExports();
  context.after(() => {
    context.mock.restoreAll();
    syncBuiltinESMExports();
  });
}

for (const isMountPoint of [false, true]) {
  const title = isMountPoint ? "below a directory that rejects chmod" : "that was readable by all";
  test(`state ${title} becomes private, and stateDir keeps its mode`, onPosix, async (context) => {
    const deployments = new Deployments(logged);
    const paths = ["", "/app", "/app/1"].map((suffix) => deployments.stateDir + suffix);
    await deployments.run(undefined, "0_1");
    for (const path of paths) fs.chmodSync(path, 0o755);
    if (isMountPoint) deny(context, "chmodSync", [paths[1]!]);

    assert.equal(await deployments.run(undefined, "0_1"), "0_1");
    assert.deepEqual(paths.map(modeOf), ["755", isMountPoint ? "755" : "700", "700"]);
  });
}

for (const taken of ["naru-streams", "naru-streams/app"]) {
  test(
    `a user gets and keeps another default directory if ${taken} is taken`,
    onPosix,
    (context) => {
      const temporary = newDirectory("state");
      context.mock.method(os, "tmpdir", () => temporary);
      const deniedPaths = [`${temporary}/${taken}`];
      deny(context, "accessSync", deniedPaths);
      const start = (): string => {
        const settings = streamsSettings({ applicationId: "app" });
        const directory = new StateDirectory(nodeRuntime(), settings, []);
        directory.release();
        return directory.processId;
      };

      fs.mkdirSync(deniedPaths[0]!, { recursive: true });
      const processId = start();
      assert.equal(modeOf(`${temporary}/naru-streams-${process.geteuid!()}/app`), "700");

      fs.rmdirSync(deniedPaths.pop()!);
      assert.equal(start(), processId);
    },
  );
}

test("an invalid or contradictory storage option is rejected", () => {
  const storage = storages.rocksdb;
  const cases = [
    [{ storage: "rocksdb" }, /storage must be the result of rocksDbStorage\(\)/],
    [{ storage: () => storage }, /storage must be the result of rocksDbStorage\(\)/],
    [{ storage, defaultDslStore: "sqlite" }, /storage replaces SQLite/],
    [{ storage, openStorage: () => new MemoryStorage() }, /are both set/],
  ] as const;

  for (const [options, message] of cases)
    assert.throws(() => streamsSettings({ applicationId: "app", ...(options as object) }), message);
  streamsSettings({ applicationId: "app", storage, defaultDslStore: "rocksDB" });
});
