import assert from "node:assert/strict";
import * as fs from "node:fs";
import { after, describe, test } from "node:test";
import { startBroker } from "@naru/broker";
import { Kafka } from "@naru/client";
import { cliOutput } from "@naru/harness/cli-process";
import { newDirectory, removeAllDirectories } from "@naru/harness/temp-directories";
import { silentLogger as logger } from "@naru/runtime";

after(removeAllDirectories);
process.umask(0);

const modeOf = (path: string): string => (fs.statSync(path).mode & 0o7777).toString(8);

function pathsIn(directory: string): string[] {
  const names = fs.readdirSync(directory, { recursive: true, encoding: "utf8" });
  return [directory, ...names.map((name) => `${directory}/${name}`)];
}

function modesIn(directory: string): string[] {
  return [...new Set(pathsIn(directory).map(modeOf))].toSorted();
}

async function runBroker(
  dataDir: string,
  meanwhile = async (): Promise<void> => {},
): Promise<void> {
  await using broker = await startBroker({ dataDir, port: 0, logger });
  await using kafka = new Kafka({ bootstrapServers: broker.bootstrapServers, logger });
  await kafka.producer().send({ topic: "salaries", value: "90000" });
  await meanwhile();
}

describe(
  "other users have no access, and the group keeps its own",
  { skip: process.platform === "win32" },
  () => {
    test("in a new and in a restored directory, but not in their parents", async () => {
      const root = newDirectory("modes");
      const [dataDir, restored, archive] = [
        `${root}/parent/data`,
        `${root}/volume`,
        `${root}/a.tar`,
      ];

      await runBroker(dataDir, async () => {
        await cliOutput(["backup", archive, "--data-dir", dataDir]);
        if (process.platform !== "linux") return;

        const { ino } = fs.statSync(`${dataDir}/.lock`);
        const locks = fs.readFileSync("/proc/locks", "utf8");
        assert.match(locks, new RegExp(` ${process.pid} \\S+:${ino} `), "the record lock is held");
      });
      fs.mkdirSync(restored);
      await cliOutput(["restore", archive, "--data-dir", restored]);

      assert.deepEqual(modesIn(dataDir), ["660", "770"]);
      assert.deepEqual(modesIn(restored), ["660", "770"]);
      assert.equal(modeOf(`${root}/parent`), "777");
    });

    test("in an existing directory", async () => {
      const dataDir = newDirectory("modes");
      fs.chmodSync(dataDir, 0o2775);

      await runBroker(dataDir);

      assert.equal(modeOf(dataDir), "2770");
    });

    test("in the logs of a directory that cannot be closed", async () => {
      const dataDir = newDirectory("modes");
      await runBroker(dataDir);
      fs.writeFileSync(`${dataDir}/notes.log`, "");
      for (const path of pathsIn(dataDir)) fs.chmodSync(path, 0o755);
      fs.chmodSync(dataDir, 0o1777);

      await runBroker(dataDir);

      const names = ["", "notes.log", "salaries-0", "__cluster_metadata-0", "bootstrap.checkpoint"];
      const modes = names.map((name) => modeOf(`${dataDir}/${name}`));
      assert.deepEqual(modes, ["1777", "755", "750", "750", "750"]);
    });

    test("but a directory that is rejected is unchanged", async () => {
      const dataDir = newDirectory("modes");
      fs.chmodSync(dataDir, 0o755);
      fs.mkdirSync(`${dataDir}/photos`);

      await assert.rejects(runBroker(dataDir), { code: "NOT_A_DATA_FOLDER" });

      assert.equal(modeOf(dataDir), "755");
    });
  },
);
