import assert from "node:assert/strict";
import { test } from "node:test";
import { SimulatedDisk } from "@naru/runtime/simulated";
import { topicId, withTopic } from "../../apis/api.fixture.ts";
import { replaceFile } from "../../log/checkpoint-file.ts";
import { emptyImage } from "../../metadata/metadata-image.ts";
import { readTopicId } from "../../log/partition-metadata.ts";
import { parsePartitionDirectory, strayReason } from "./partition-directories.ts";

test("a log is stray unless the metadata assigns its topic id and partition to the broker", () => {
  const { topics } = withTopic(emptyImage, "orders", [{ replicas: [5, 7] }, { replicas: [5, 6] }]);
  const reason = (name: string, id: string | undefined): string =>
    strayReason({ ...parsePartitionDirectory(name)!, topicId: id }, topics, 7) ?? "not stray";

  assert.equal(reason("orders-0", topicId("o")), "not stray");
  assert.match(reason("orders-1", topicId("o")), /broker 7 is not among its replicas/);
  assert.match(reason("orders-2", topicId("o")), /no such partition/);
  assert.match(reason("bills-0", topicId("o")), /is topic orders/);
  assert.match(reason("orders-0", topicId("x")), /does not exist/);
  assert.match(reason("orders-0", undefined), /no readable partition.metadata/);
});

test("a damaged partition.metadata has no topic id", async () => {
  const disk = new SimulatedDisk();
  disk.makeFolder("/orders-0");
  const idIn = async (text: string): Promise<string | undefined> => {
    await replaceFile(disk, "/orders-0/partition.metadata", Buffer.from(text));
    return readTopicId(disk, "/orders-0");
  };

  assert.equal(await idIn(`version: 0\ntopic_id: ${topicId("o")}`), topicId("o"));
  assert.equal(await idIn("version: 0\ntopic_id: ooo"), undefined);
  assert.equal(await idIn("version: 0\n"), undefined);
});
