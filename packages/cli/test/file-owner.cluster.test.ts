import assert from "node:assert/strict";
import * as fs from "node:fs";
import { after, test } from "node:test";
import { startBroker } from "@naru/broker";
import { Kafka } from "@naru/client";
import { cliOutput } from "@naru/harness/cli-process";
import { newDirectory, removeAllDirectories } from "@naru/harness/temp-directories";
import { silentLogger as logger } from "@naru/runtime";
import { ownerWarning } from "../src/preserve-file-owner.ts";

const OWNER = 1_000;
const skip = process.geteuid?.() !== 0 && "needs root";

after(removeAllDirectories);

for (const command of ["free-space --topic orders", "quorum rebuild --voters a,b,c"]) {
  test(`as root, '${command}' leaves all files with the broker's user`, { skip }, async () => {
    const dataDir = newDirectory("owner");
    {
      await using broker = await startBroker({ dataDir, port: 0, logger });
      await using kafka = new Kafka({ bootstrapServers: broker.bootstrapServers, logger });
      await kafka.producer().send({ topic: "orders", value: "book" });
    }
    const paths = (): string[] =>
      fs
        .readdirSync(dataDir, { recursive: true, encoding: "utf8" })
        .map((name) => `${dataDir}/${name}`);
    fs.rmSync(`${dataDir}/.lock`);
    for (const path of paths()) fs.chownSync(path, OWNER, OWNER);

    await cliOutput([...command.split(" "), "--yes", "--data-dir", dataDir]);
    assert.deepEqual(
      paths().filter((path) => fs.statSync(path).uid !== OWNER),
      [],
    );
  });
}

test("root is warned only about the data of another user", { skip }, () => {
  const dataDir = newDirectory("owner");
  assert.equal(ownerWarning(dataDir), undefined);

  fs.writeFileSync(`${dataDir}/meta.properties`, "");
  assert.equal(ownerWarning(dataDir), undefined);

  fs.chownSync(`${dataDir}/meta.properties`, OWNER, OWNER);
  assert.match(ownerWarning(dataDir)!, /chown -R 1000:1000/);
});
