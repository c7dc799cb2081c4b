import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { within, until } from "@naru/harness/waiting";
import { calls } from "@naru/harness/wire/calls";
import { WireConnection } from "@naru/harness/wire/connection";
import { batchOf, createTopic, produce, readAll, textRecord } from "@naru/harness/wire/topic";
import { mirrorMaker, startMirrorMaker } from "./mirror-maker-jars.ts";
import { GROUP, mirrorSettings } from "./mirror-settings.ts";
import { bothTargets, type Suite } from "../runner/suite.ts";

const RECORDS = 100;
const COPY_LIMIT_MS = 60_000;
const STOP_LIMIT_MS = 30_000;

/** Runs MirrorMaker 2 between two brokers, as in a cluster migration. */
export const mirrorMakerSuite: Suite = {
  name: "mirror-maker",
  about: "MirrorMaker 2 copies topics and a group's offsets, and logs no error",
  targets: bothTargets,
  needs: [mirrorMaker],
  async run({ target, check, directory }) {
    await using from = await target.start();
    await using to = await target.start();
    using source = await WireConnection.open(from);
    using destination = await WireConnection.open(to);
    const values = Array.from({ length: RECORDS }, (_, index) => `value ${index}`);
    await createTopic(source, "orders", { configs: { "max.message.bytes": "1234567" } });
    await produce(
      source,
      { topic: "orders", partition: 0 },
      batchOf(values.map((value) => textRecord(null, value))),
    );
    await commit(source, RECORDS);

    const properties = path.join(directory, "mirror.properties");
    fs.writeFileSync(properties, mirrorSettings(from, to));
    const mirror = startMirrorMaker(properties);
    await check("the topic is mirrored with its records and settings", async () => {
      const copied = await until("all records", COPY_LIMIT_MS, async () => {
        const records = await readAll(destination, { topic: "from.orders", partition: 0 });
        return records.length >= RECORDS ? records : undefined;
      });
      const text = new TextDecoder();
      assert.deepEqual(
        copied.map(({ value }) => text.decode(value!)),
        values,
      );
      await until("the topic's settings", COPY_LIMIT_MS, async () =>
        (await settingOf(destination, "max.message.bytes")) === "1234567" ? true : undefined,
      );
    });
    await check("the group resumes at its mirrored offset", async () => {
      await until("its offset", COPY_LIMIT_MS, async () =>
        (await mirroredOffset(destination)) === RECORDS ? true : undefined,
      );
    });
    await check("MirrorMaker logs no error", async () => {
      const errors = mirror.output.split("\n").filter((line) => /^\[[^\]]*\] ERROR/.test(line));
      assert.deepEqual(errors, []);
    });
    // This check comes last, because shutdown interrupts MirrorMaker's periodic calls and logs
    // errors.
    await check("MirrorMaker exits when it is stopped", async () => {
      mirror.signal("SIGTERM");
      await within("the end of MirrorMaker", STOP_LIMIT_MS, mirror.exited);
    });
  },
};

async function commit(connection: WireConnection, committedOffset: number): Promise<void> {
  const partitions = [{ partitionIndex: 0, committedOffset, committedMetadata: "" }];
  await until("the group's coordinator", COPY_LIMIT_MS, async () => {
    // The first request for a coordinator creates the offsets topic.
    await connection.response(calls.findCoordinator, 3, { key: GROUP });
    const { topics } = await connection.response(calls.offsetCommit, 8, {
      groupId: GROUP,
      memberId: "",
      topics: [{ name: "orders", partitions }],
    });
    return topics[0]!.partitions[0]!.errorCode === 0 ? true : undefined;
  });
}

async function mirroredOffset(connection: WireConnection): Promise<number | undefined> {
  const topics = [{ name: "from.orders", partitionIndexes: [0] }];
  const groups = [{ groupId: GROUP, topics }];
  const response = await connection.response(calls.offsetFetch, 8, { groups, requireStable: true });
  return response.groups[0]?.topics[0]?.partitions[0]?.committedOffset;
}

async function settingOf(
  connection: WireConnection,
  key: string,
): Promise<string | null | undefined> {
  const resource = { resourceType: 2, resourceName: "from.orders", configurationKeys: [key] };
  const response = await connection.response(calls.describeConfigs, 4, { resources: [resource] });
  return response.results[0]?.configs[0]?.value;
}
