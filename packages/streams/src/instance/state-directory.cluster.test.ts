import assert from "node:assert/strict";
import * as fs from "node:fs";
import { after, test } from "node:test";
import { newDirectory, removeAllDirectories } from "@naru/harness/temp-directories";
import { nodeRuntime } from "@naru/runtime/node";
import { streamsSettings } from "../options/streams-options.ts";
import { MemoryStorage } from "../state/storage.ts";
import { storeOptions } from "../state/store-options.fixture.ts";
import { StateDirectory } from "./state-directory.ts";

after(removeAllDirectories);

test("a store without a changelog follows its renumbered task, also after a crash", async () => {
  const { spec } = storeOptions(new MemoryStorage(), { kind: "keyValue" });
  const store = { ...spec, type: "disk", logging: false } as const;
  const values = [];

  let stateDir = newDirectory("state");
  for (const taskId of ["0_1", "1_1", "1_2", "0_1"]) {
    const settings = streamsSettings({ applicationId: "app", stateDir });
    const directory = new StateDirectory(nodeRuntime(), settings, [store]);
    const storage = await directory.open(taskId, store);
    values.push(storage.get("k")?.value);
    storage.write({ key: "k", value: taskId, timestamp: 0 });
    storage.commit({ topicId: "", offsets: {} });
    directory.release();

    // A copy of the open store has its last commit in the write-ahead log.
    const copy = newDirectory("state");
    fs.cpSync(stateDir, copy, { recursive: true });
    storage.close();
    stateDir = copy;
  }

  assert.deepEqual(values, [undefined, "0_1", undefined, "1_1"]);
});
