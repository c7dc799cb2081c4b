// commit-forever.ts ENGINE PATH IS-RESTORABLE: prints each commit's number, until an error's code.
import * as fs from "node:fs";
import { nodeRuntime } from "@naru/runtime/node";
import { codeOf } from "../../streams-error.ts";
import { engines } from "../engines.fixture.ts";
import { commitNext } from "../numbered-commits.fixture.ts";
import { rocksDbStorage } from "../rocksdb/rocksdb-engine.ts";

const [name, path, isRestorable] = process.argv.slice(2) as [keyof typeof engines, string, string];
const { clock, workers } = nodeRuntime();
rocksDbStorage({ memoryMaxBytes: 8 * 1024 * 1024 });

try {
  const storage = engines[name].open(path, { clock, isRestorable: isRestorable === "true" });
  for (;;) {
    fs.writeSync(1, `${commitNext(storage, 300_000)}\n`);
    await storage.afterCommit?.(workers);
  }
} catch (error) {
  fs.writeSync(1, `${String(codeOf(error))}\n`);
}
