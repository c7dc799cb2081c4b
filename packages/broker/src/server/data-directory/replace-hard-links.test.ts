// The simulated disk has no link counts. The fixtures of release 68c72ddd cover real links.
import assert from "node:assert/strict";
import { test } from "node:test";
import { silentLogger } from "@naru/runtime";
import { SimulatedDisk, SimulatedRandom } from "@naru/runtime/simulated";

import { TOPIC_ID } from "../../log/log.fixture.ts";
import { readTopicId, writeTopicId } from "../../log/partition-metadata.ts";
import { parsePartitionDirectory } from "./partition-directories.ts";
import { replaceHardLinks } from "./replace-hard-links.ts";

const LOG = { ...parsePartitionDirectory("orders-0")!, path: "/orders-0", topicId: TOPIC_ID };

for (const code of ["ENOSPC", "EACCES", "EIO"] as const) {
  test(`${code} at any step is only logged, and a power loss there keeps the topic ID`, async () => {
    for (let call = 1; ; call += 1) {
      const disk = new SimulatedDisk();
      disk.makeFolder(LOG.path);
      await writeTopicId(disk, LOG.path, TOPIC_ID);
      await disk.syncFolder("/");
      const stat = disk.stat.bind(disk);
      disk.stat = (path) => ({ ...stat(path)!, linkCount: 2 });

      const warnings: string[] = [];
      const logger = { ...silentLogger, warn: (line: string) => void warnings.push(line) };
      disk.failAt(disk.callCount + call, code);
      await replaceHardLinks([LOG], { disk, logger, reserve: undefined });

      for (let seed = 0; seed < 8; seed += 1)
        assert.equal(readTopicId(disk.crash(new SimulatedRandom(seed)), LOG.path), TOPIC_ID);
      if (warnings.length === 0) return assert.ok(call > 6, `only ${call} disk calls`);
    }
  });
}
