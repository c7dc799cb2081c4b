import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import type { Kafka } from "@naru/client";
import { eventually, WAIT_TIMEOUT_MS, untilInSync } from "@naru/harness/brokers/mixed-nodes";
import { repository } from "@naru/harness/brokers/naru";
import { newerApacheKafka } from "@naru/harness/prerequisites";
import { output } from "@naru/harness/processes";
import { newDirectory } from "@naru/harness/temp-directories";
import type { Suite } from "../runner/suite.ts";
import { EMPTIED_TOPIC, clientOf, contentsOf } from "./cluster-contents.ts";
import {
  COMBINED_FIXTURES,
  combinedNode,
  REMOVED_NODE_IDS,
  withMetadataDirectory,
} from "./combined-node.ts";
import { metadataLevelOf } from "./metadata-levels.ts";
import { startNaru, type RunningNaru } from "./started-naru.ts";

const testdata = path.join(import.meta.dirname, "testdata");

type FixtureName = (typeof COMBINED_FIXTURES)[number];

interface Fixture {
  /** The first release that wrote this kind of fixture. */
  readonly since: string;
  readonly optionsOf: typeof withMetadataDirectory;
  /** A file in the data directory that the release must have written. */
  readonly marker?: string;
  /** Restores the partitions that cannot get a leader without an operator. */
  readonly repair?: (kafka: Kafka, naru: RunningNaru) => Promise<void>;
  readonly verify: (kafka: Kafka, directory: string) => Promise<void>;
}

const EMPTIED_MARKER = `${EMPTIED_TOPIC}-0/naru-emptied`;

const fixtures = {
  "combined-node": { since: "d4fc61a5", optionsOf: () => combinedNode(1), verify: keepsQuorum },
  "metadata-directory": {
    since: "68c72ddd",
    optionsOf: withMetadataDirectory,
    verify: usesMetadataDirectory,
  },
  "rebuilt-quorum": {
    since: "68c72ddd",
    optionsOf: withMetadataDirectory,
    verify: completesRebuild,
  },
  "emptied-replica": {
    since: "d1197762",
    optionsOf: withMetadataDirectory,
    marker: EMPTIED_MARKER,
    repair: electEmptiedReplica,
    verify: continuesEmpty,
  },
} as const satisfies Record<FixtureName, Fixture>;

/** Opens the fixtures that need Java. `fixtures.cluster.test.ts` opens the others. */
export const releasedCombinedNode: Suite = {
  name: "released-combined-node",
  about: "a combined node that a release wrote opens with its data and its quorum intact",
  targets: ["naru"],
  needs: [newerApacheKafka],
  limitMs: 8 * WAIT_TIMEOUT_MS,
  checkLimitMs: 2 * WAIT_TIMEOUT_MS,
  async run({ check, isLong, note }) {
    if (!isLong) note("--all adds: the same kinds of fixture from later releases");

    for (const name of COMBINED_FIXTURES) {
      const archives = isLong
        ? fs.globSync(`*/${name}.tar.gz`, { cwd: testdata })
        : [`${fixtures[name].since}/${name}.tar.gz`];
      assert.notDeepEqual(archives, []);

      for (const archive of archives)
        await check(`the fixture "${name}" of ${path.dirname(archive)} opens`, () =>
          opensIntact(archive, fixtures[name]),
        );
    }
  },
};

async function opensIntact(
  archive: string,
  { optionsOf, marker, repair, verify }: Fixture,
): Promise<void> {
  const directory = newDirectory("combined-node");
  await output("tar", ["-xzf", path.join(testdata, archive)], { cwd: directory });
  if (marker !== undefined) assert.ok(fs.existsSync(path.join(directory, "data", marker)), marker);

  await using naru = await startNaru({ sources: repository, directory, ...optionsOf(directory) });
  await using kafka = clientOf(directory, naru.bootstrapServers);
  await repair?.(kafka, naru);
  await untilInSync(kafka.admin());

  const expected = fs.readFileSync(path.join(directory, "contents.txt"), "utf8").split("\n");
  assert.deepEqual(await contentsOf(kafka, { isSecure: false }), expected);
  await verify(kafka, directory);

  await kafka.admin().createTopic({ name: "later", replicationFactor: 1 });
  const sent = await kafka.producer().send({ topic: "orders", partition: 1, value: "new" });
  assert.equal(sent.offset, 20);
}

async function keepsQuorum(kafka: Kafka, directory: string): Promise<void> {
  assert.equal(await metadataLevelOf(kafka), 33);
  assert.equal(
    await soleVoterOf(kafka),
    fs.readFileSync(path.join(directory, "voter.txt"), "utf8"),
  );

  for (const id of REMOVED_NODE_IDS)
    await assert.rejects(kafka.admin().unregisterController(id), {
      code: "CONTROLLER_ID_NOT_REGISTERED",
    });
}

async function usesMetadataDirectory(kafka: Kafka, directory: string): Promise<void> {
  const meta = fs.readFileSync(path.join(directory, "metadata/meta.properties"), "utf8");

  assert.ok(meta.includes(`directory.id=${await soleVoterOf(kafka)}`), meta);
  assert.ok(!fs.existsSync(path.join(directory, "data/__cluster_metadata-0")));
}

async function completesRebuild(kafka: Kafka, directory: string): Promise<void> {
  await usesMetadataDirectory(kafka, directory);

  await eventually("the removal of the marker", () =>
    assert.ok(!fs.existsSync(path.join(directory, "data/naru-quorum-rebuild.json"))),
  );
  assert.notDeepEqual(fs.globSync("metadata/*-stray/__cluster_metadata-0", { cwd: directory }), []);
}

/** Without its marker, the empty replica would be elected automatically. */
async function electEmptiedReplica(kafka: Kafka, naru: RunningNaru): Promise<void> {
  await eventually("the report of the lost log", () =>
    assert.match(naru.output(), new RegExp(`${EMPTIED_TOPIC}-0: no leader.*lost its log`)),
  );
  const { partitions } = await kafka.admin().describeTopic(EMPTIED_TOPIC);
  assert.equal(partitions[0]!.leader, undefined);

  await kafka.admin().electLeaders("unclean", [{ topic: EMPTIED_TOPIC, partition: 0 }]);
}

async function continuesEmpty(kafka: Kafka, directory: string): Promise<void> {
  const sent = await kafka.producer().send({ topic: EMPTIED_TOPIC, value: "new" });

  assert.equal(sent.offset, 0);
  assert.ok(!fs.existsSync(path.join(directory, "data", EMPTIED_MARKER)));
}

/** Returns the directory ID of the quorum's only voter. */
async function soleVoterOf(kafka: Kafka): Promise<string> {
  const { voters } = await kafka.admin().describeMetadataQuorum();
  assert.equal(voters.length, 1);
  return voters[0]!.replicaDirectoryId;
}
