import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import * as fs from "node:fs";
import * as path from "node:path";
import { eventually, untilInSync, type MixedNodes } from "@naru/harness/brokers/mixed-nodes";

/** Returns the segment files of a replica, oldest first. */
export function segmentsOf(nodes: MixedNodes, id: number, partition: string): string[] {
  const directory = path.join(nodes.dataDir(id), partition);
  const names = fs.readdirSync(directory).filter((name) => name.endsWith(".log"));
  return names.toSorted().map((name) => path.join(directory, name));
}

/** Waits until all replicas of these topics have the same batches, byte for byte. */
export async function untilReplicasEqual(
  nodes: MixedNodes,
  topics: readonly string[],
): Promise<void> {
  await untilInSync(nodes.admin);
  for (const { name, partitions } of await nodes.admin.describeTopics(topics)) {
    for (const { partition, replicas } of partitions) {
      const digestOn = (id: number): string => {
        const files = segmentsOf(nodes, id, `${name}-${partition}`);
        const bytes = Buffer.concat(files.map((file) => fs.readFileSync(file)));
        return `${bytes.length} bytes, ${createHash("sha1").update(bytes).digest("hex")}`;
      };
      await eventually(`equal replicas of ${name}-${partition} on ${replicas.join()}`, () => {
        const digests = replicas.map(digestOn);
        assert.equal(new Set(digests).size, 1, digests.join("\n"));
      });
    }
  }
}
