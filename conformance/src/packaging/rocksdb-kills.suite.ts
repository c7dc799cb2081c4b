import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { build } from "esbuild";
import { Kafka, serdes, topic } from "@naru/client";
import { repository } from "@naru/harness/brokers/naru";
import { seedsOfTest } from "@naru/harness/seed";
import { SeededRandom } from "@naru/harness/seeded-random";
import { until } from "@naru/harness/waiting";
import streams from "../../../packages/streams/package.json" with { type: "json" };
import type { Suite } from "../runner/suite.ts";
import { nodeVersions, npmProgram } from "./node-versions.ts";
import { npmInstallFlags } from "./npm-project.ts";
import { packedTarball, testRunners } from "./project.ts";
import { jestCommonJs } from "./test-runner.ts";
import { UserProject } from "./user-project.ts";

const LIBRARY = "@harperfast/rocksdb-js";
const PROGRAM = "rocksdb-sums.mjs";
const LIMIT_MS = 900_000;
const KEY_COUNT = 20_000;
/** Exceeds what an instance processes before it is killed, so that it has a backlog. */
const RECORDS_PER_KILL = 30_000;
const text = { key: serdes.string, value: serdes.string };
const [amounts, sums] = [topic("amounts", text), topic("sums", text)];

/** Installs the package and its optional RocksDB library. The long form has 50 kills. */
export const rocksDbKills: Suite = {
  name: "rocksdb-kills",
  about: "an exactly-once aggregate on RocksDB stays exact under kill -9, in the installed package",
  targets: ["naru"],
  buildsPackages: true,
  needs: [nodeVersions, testRunners],
  limitMs: LIMIT_MS,
  checkLimitMs: LIMIT_MS,
  async run({ check, note, target, directory, isLong }) {
    const project = new UserProject(directory);
    const install = ["node", npmProgram(12), "install", ...npmInstallFlags];
    const source = path.join(repository, "conformance/programs/installed-package", PROGRAM);
    project.write(PROGRAM, fs.readFileSync(source, "utf8"));

    await check("without the library, the error names the command that installs it", async () => {
      await project.run([...install, await packedTarball("naru")]);
      const { stderr } = await project.start(["node", PROGRAM, "localhost:1"]).finish();
      assert.ok(stderr.includes(`Run: npm install ${LIBRARY}`), stderr);
    });

    await check("with it, RocksDB loads in two Jest files and in an ESM bundle", async () => {
      await project.run([...install, `${LIBRARY}@${streams.devDependencies[LIBRARY]}`]);
      const test = 'test("loads", () => void require("naru/streams/rocksdb").rocksDbStorage());';
      for (const name of ["a.test.js", "b.test.js"]) project.write(name, test);
      await project.run(["node", ...jestCommonJs.args("a.test.js"), "b.test.js", "--runInBand"]);

      const contents = 'import { rocksDbStorage } from "naru/streams/rocksdb"; rocksDbStorage();';
      await build({
        stdin: { contents, resolveDir: project.directory },
        outfile: path.join(project.directory, "bundle.mjs"),
        bundle: true,
        platform: "node",
        format: "esm",
      });
      await project.run(["node", "bundle.mjs"]);
    });

    const killCount = isLong ? 50 : 3;
    await check(`every sum is exact after ${killCount} kills`, async () => {
      const settings = { "group.initial.rebalance.delay.ms": "0" };
      await using broker = await target.start({ settings });
      await using kafka = new Kafka({ bootstrapServers: broker.bootstrap });
      await kafka
        .admin()
        .createTopics([amounts, sums].map(({ name }) => ({ name, numPartitions: 3 })));
      const start = () => project.start(["node", PROGRAM, broker.bootstrap]);
      const random = new SeededRandom(seedsOfTest({ first: 1, count: 1 })[0]!);
      const expected = new Map<string, number>();

      for (let count = 0; count < killCount; count += 1) {
        await sendAmounts(kafka, random, expected);
        const instance = start();
        // Every fifth kill interrupts the start, which opens and restores the stores.
        if (count % 5 !== 4) await instance.line(0);
        await sleep(random.between(0, 1_000));
        instance.signal("SIGKILL");
        assert.equal((await instance.exited).signal, "SIGKILL", instance.output);
        assert.equal(instance.stderr, "");
      }

      // A further record of each key reads its row, which the output alone would not check.
      await sendAmounts(kafka, random, expected);
      const last = start();
      try {
        await until("the end of the input", LIMIT_MS, () => hasCommittedAll(kafka));
      } finally {
        last.signal("SIGKILL");
      }
      assert.deepEqual(await readSums(kafka), expected);
      note(`${(killCount + 1) * RECORDS_PER_KILL} records with ${expected.size} keys`);
    });
  },
};

/** Sends a random amount for every key, and adds it to the expected sums. */
async function sendAmounts(
  kafka: Kafka,
  random: SeededRandom,
  expected: Map<string, number>,
): Promise<void> {
  const records = Array.from({ length: RECORDS_PER_KILL }, (_, index) => {
    const [key, amount] = [`key ${index % KEY_COUNT}`, random.between(1, 1_000)];
    expected.set(key, (expected.get(key) ?? 0) + amount);
    return { topic: amounts, key, value: String(amount) };
  });

  await using producer = kafka.producer();
  await producer.sendAll(records);
}

async function hasCommittedAll(kafka: Kafka): Promise<true | undefined> {
  const admin = kafka.admin();
  const committed = await admin.listConsumerGroupOffsets("sums");
  const ends = await admin.listOffsets(
    [0, 1, 2].map((partition) => ({ topic: amounts.name, partition, spec: "latest" as const })),
  );

  const total = (offsets: readonly { offset: number }[]): number =>
    offsets.reduce((sum, { offset }) => sum + offset, 0);
  return total(committed) === total(ends) || undefined;
}

async function readSums(kafka: Kafka): Promise<Map<string, number>> {
  await using consumer = kafka.consumer({
    topics: [sums],
    autoOffsetReset: "earliest",
    isolationLevel: "read_committed",
  });

  const actual = new Map<string, number>();
  for await (const { key, value } of consumer.records({ until: "end" }))
    actual.set(key!, Number(value));
  return actual;
}
