// A SQLite store passes between the working tree and the last release whose checkpoints have no
// leader epochs. Each restore of the broker raises the epoch, and loses no record unless stated.
import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as os from "node:os";
import * as path from "node:path";
import { after, test } from "node:test";
import type * as Sqlite from "../../../packages/streams/src/node/sqlite-storage.ts";
import {
  RestartFixture,
  type Scenario,
  type Version,
} from "../../../packages/streams/test/restart.fixture.ts";
import { exactlyOnce } from "../../../packages/streams/test/test-cluster.ts";
import { checkOut, root } from "../../../tools/releases/checkout.ts";
import { loadPackages } from "./counts/packages.ts";

const checkout = checkOut("62f59e1b");
const directory = fs.mkdtempSync(path.join(os.tmpdir(), "naru-streams-checkpoint-"));
after(() => {
  checkout[Symbol.dispose]();
  fs.rmSync(directory, { recursive: true });
});

async function loadVersion(sources: string, storeName: string): Promise<Version> {
  const { client, streams } = await loadPackages(sources);
  const sqlitePath = path.join(sources, "packages/streams/src/node/sqlite-storage.ts");
  const { sqliteOpener } = (await import(sqlitePath)) as typeof Sqlite;

  return {
    Kafka: client.Kafka,
    KafkaStreams: streams.KafkaStreams,
    StreamsBuilder: streams.StreamsBuilder,
    openStorage: (machine) => sqliteOpener()(path.join(directory, `${storeName}-${machine}`)),
  };
}

const scenarios: Record<string, Scenario> = {
  "at-least-once": {},
  "exactly-once": { options: exactlyOnce },
  global: { isGlobal: true },
};

for (const [name, scenario] of Object.entries(scenarios)) {
  test(`${name}: a store is upgraded and rolled back without a restore`, async () => {
    const older = await loadVersion(checkout.directory, name);
    const current = await loadVersion(root, name);

    await RestartFixture.run(scenario, async (fixture) => {
      const keys: string[] = [];
      for (const [index, version] of [older, current, older, current].entries()) {
        const opened = await fixture.runInstance({ version, keys: [`${index}`] });
        assert.deepEqual(opened, { keys, restoredCount: 0 });

        keys.push(`${index}`);
        await fixture.restartBroker(fixture.backUp());
      }
      assert.deepEqual(fixture.warnings, []);

      // The store detects a loss again once the working tree has written to it.
      const backup = fixture.backUp();
      await fixture.runInstance({ version: current, keys: ["lost"] });
      await fixture.restartBroker(backup);
      await fixture.runInstance({ version: older, keys: ["x", "y"], machine: "other" });
      assert.deepEqual((await fixture.runInstance({ version: current })).keys, [...keys, "x", "y"]);
    });
  });
}
