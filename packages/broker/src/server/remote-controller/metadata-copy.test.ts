import assert from "node:assert/strict";
import { test } from "node:test";
import { silentLogger } from "@naru/runtime";
import { simulatedRuntime, type SimulatedRuntime } from "@naru/runtime/simulated";
import { bootstrapRecords } from "../data-directory/format-directory.ts";
import { batchesOf } from "../metadata-log/logs.fixture.ts";
import { defaultMetadataLogConfig as config } from "../metadata-log/metadata-snapshots.ts";
import { encodeSnapshot } from "../metadata-log/snapshot-file.ts";
import { MetadataCopy } from "./metadata-copy.ts";

const [epoch, timestampMs] = [3, 1_000];
const batches = batchesOf("3333333", timestampMs).map((bytes, index) => ({
  bytes,
  end: { offset: index + 1, epoch, timestampMs },
}));

const snapshot = {
  id: { endOffset: 5, epoch },
  bytes: Buffer.concat([
    ...encodeSnapshot({
      epoch,
      timestampMs,
      lastContainedLogTimestamp: timestampMs,
      quorum: undefined,
      records: bootstrapRecords(),
    }),
  ]),
};

function copyTest(name: string, run: (rig: Rig) => Promise<void>): void {
  test(name, () => {
    const runtime = simulatedRuntime({ seed: 1 });
    const options = {
      runtime,
      config,
      logger: silentLogger,
      directory: "/data/__cluster_metadata-0",
    };
    const storedEnd = async () => (await new MetadataCopy(options).read()).end;
    return runtime.run(() => run({ runtime, copy: new MetadataCopy(options), storedEnd }));
  });
}

interface Rig {
  readonly runtime: SimulatedRuntime;
  readonly copy: MetadataCopy;
  readonly storedEnd: () => Promise<unknown>;
}

for (const earlier of ["written", "buffered"]) {
  copyTest(
    `a snapshot from the controller replaces the ${earlier} batches of the copy`,
    async ({ copy, storedEnd }) => {
      if (earlier === "written") await copy.open({ wasClean: true });
      await copy.append(batches.slice(0, 2));
      await copy.resetToSnapshot(snapshot);
      await copy.append(batches.slice(5));
      if (earlier === "buffered") await copy.open({ wasClean: true });
      await copy.close();

      assert.deepEqual(await storedEnd(), batches.at(-1)!.end);
    },
  );
}

/** Opens the copy, and starts a write of the second batch that hangs. */
async function hangInWrite({ runtime, copy }: Rig): Promise<() => void> {
  await copy.open({ wasClean: true });
  await copy.append(batches.slice(0, 1));

  const heal = runtime.disk.hang();
  void copy.append(batches.slice(1, 2));
  await runtime.clock.after(1);
  return heal;
}

copyTest("the batches that arrive while the disk hangs share one write", async (rig) => {
  const heal = await hangInWrite(rig);
  const writes = new Set(batches.slice(2).map((batch) => rig.copy.append([batch])));
  assert.equal(writes.size, 1);

  heal();
  await Promise.all(writes);
  assert.deepEqual(await rig.storedEnd(), batches.at(-1)!.end);
});

copyTest("a snapshot that arrives while the disk hangs keeps the batches after it", async (rig) => {
  const heal = await hangInWrite(rig);
  void rig.copy.resetToSnapshot(snapshot);
  const written = rig.copy.append(batches.slice(5));

  heal();
  await written;
  assert.deepEqual(await rig.storedEnd(), batches.at(-1)!.end);
});

copyTest("at most 128 MiB wait for a disk that hangs", async (rig) => {
  await hangInWrite(rig);
  const large = { ...batches[2]!, bytes: new Uint8Array(1_048_576) };
  for (let count = 0; count < 127; count += 1) void rig.copy.append([large]);

  await assert.rejects(rig.copy.append([large]), /no more metadata can be buffered/);
});
