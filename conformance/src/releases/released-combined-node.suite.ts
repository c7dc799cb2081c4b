import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { PATIENCE_MS } from "@naru/harness/brokers/mixed-nodes";
import { repository } from "@naru/harness/brokers/naru";
import { newerApacheKafka } from "@naru/harness/prerequisites";
import { output } from "@naru/harness/processes";
import { newFolder } from "@naru/harness/temp-directories";
import type { Suite } from "../runner/suite.ts";
import { clientOf, contentsOf } from "./cluster-contents.ts";
import { COMBINED_FIXTURE, combinedNode, REMOVED_NODE_IDS } from "./combined-node.ts";
import { metadataLevelOf } from "./metadata-levels.ts";
import { startNaru } from "./started-naru.ts";

const testdata = path.join(import.meta.dirname, "testdata");

/** Opens the fixtures that need Java. `fixtures.cluster.test.ts` opens the others. */
export const releasedCombinedNode: Suite = {
  name: "released-combined-node",
  about: "a combined node that a release wrote opens with its data and its quorum intact",
  targets: ["naru"],
  needs: [newerApacheKafka],
  checkLimitMs: 2 * PATIENCE_MS,
  async run({ check }) {
    const archives = fs.globSync(`*/${COMBINED_FIXTURE}.tar.gz`, { cwd: testdata });
    assert.notDeepEqual(archives, []);
    for (const archive of archives)
      await check(`the node of ${path.dirname(archive)} opens`, () => opensIntact(archive));
  },
};

async function opensIntact(archive: string): Promise<void> {
  const directory = newFolder(COMBINED_FIXTURE);
  await output("tar", ["-xzf", path.join(testdata, archive)], { cwd: directory });
  const read = (file: string): string => fs.readFileSync(path.join(directory, file), "utf8");
  await using naru = await startNaru({ sources: repository, directory, ...combinedNode(1) });
  await using kafka = clientOf(directory, naru.bootstrapServers);
  const admin = kafka.admin();

  assert.deepEqual(await contentsOf(kafka, { isSecure: false }), read("contents.txt").split("\n"));
  assert.equal(await metadataLevelOf(kafka), 33);
  const { voters } = await admin.describeMetadataQuorum();
  assert.deepEqual(
    voters.map((voter) => voter.replicaDirectoryId),
    [read("voter.txt")],
  );
  for (const id of REMOVED_NODE_IDS)
    await assert.rejects(admin.unregisterController(id), {
      code: "CONTROLLER_ID_NOT_REGISTERED",
    });

  await admin.createTopic({ name: "later", replicationFactor: 1 });
  const sent = await kafka.producer().send({ topic: "orders", partition: 1, value: "new" });
  assert.equal(sent.offset, 20);
}
