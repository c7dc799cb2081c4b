import assert from "node:assert/strict";
import { test } from "node:test";
import { sample } from "@naru/harness/test-size";
import { silentLogger, type Runtime } from "@naru/runtime";
import { SimulatedDisk, SimulatedRandom, simulatedRuntime } from "@naru/runtime/simulated";
import { readMeta } from "../data-directory/data-directory.ts";
import {
  readIdentity,
  readImage,
  readNodes,
  writeIdentity,
} from "../metadata-log/controller-directory.ts";
import { batchesOf, writeLog } from "../metadata-log/logs.fixture.ts";
import { rebuildQuorum } from "./quorum-rebuild.ts";
import { readRebuildMarker, removeRebuildMarker } from "./rebuild-marker.ts";

const OLD = { clusterId: "old", nodeId: 2, directoryId: "AAAAAAAAAAAAAAAAAAA2AQ" };
const JOINED = "rebuilt-AAAAAAAAAAAAAQ";
const LOGS = [batchesOf("1112"), batchesOf("111")] as const;
const REQUEST = {
  path: "/data",
  metadataPath: "/data",
  voters: [1, 2, 3].map((id) => ({ id, host: `n${id}`, port: 9093 })),
  from: [],
  join: undefined,
  allowNoAuthorizer: false,
};
const yes = async () => true;

async function survivor(metadataPath = "/data") {
  const runtime = { ...simulatedRuntime({ seed: 1 }), disk: new SimulatedDisk() };
  for (const [index, root] of [metadataPath, "/data"].entries()) {
    await writeLog(runtime.disk, `${root}/__cluster_metadata-${index}`, LOGS[index]!);
    await writeIdentity(runtime, root, OLD);
  }
  await runtime.disk.syncFolder("/");
  return runtime;
}

function assertOldLogs({ disk }: Runtime, roots: readonly string[]) {
  for (const [index, root] of [roots.at(-1), roots[0]].entries()) {
    const bytes = disk.readWhole(`${root}/__cluster_metadata-${index}/${"0".repeat(20)}.log`, 1e6);
    assert.ok(Buffer.concat(LOGS[index]!).equals(bytes));
  }
}

function startingClusterId(runtime: Runtime) {
  try {
    return readMeta({ runtime, logger: silentLogger, path: "/data", nodeId: 2 })!.clusterId;
  } catch (error) {
    assert.match(String(error), /interrupted\. Run the same command/);
    return undefined;
  }
}

// Method: cut the power before each disk call, and repeat the command on three outcomes of the
// crash.
for (const [name, changes] of sample(
  Object.entries({
    "the first voter": {},
    "a voter with metadata.log.dir": { metadataPath: "/metadata" },
    "a joining node": { join: JOINED },
  }),
)) {
  test(`the rebuild of ${name} can be repeated after a power loss at any disk call`, async () => {
    const request = { ...REQUEST, ...changes };
    const { metadataPath } = request;
    let call = 0;
    for (let isDone = false; !isDone;) {
      const before = await survivor(metadataPath);
      before.disk.crashAt(before.disk.callCount + ++call);
      isDone = await rebuildQuorum(before, request, yes).then(
        Boolean,
        () => !before.disk.isCrashed,
      );

      for (const outcome of [1, 2, 3]) {
        const runtime = {
          ...before,
          disk: before.disk.crash(new SimulatedRandom(`${call}/${outcome}`)),
        };
        const startsAs = startingClusterId(runtime);
        if (startsAs === "old") assertOldLogs(runtime, ["/data", metadataPath]);

        const { clusterId, archives } = (await rebuildQuorum(runtime, request, yes))!;
        assert.ok([undefined, "old", clusterId].includes(startsAs));
        assert.equal(startingClusterId(runtime), request.join ?? clusterId);
        assert.equal(readIdentity(runtime, metadataPath)!.clusterId, clusterId);
        assert.deepEqual(readIdentity(runtime, archives[0]!), OLD);
        assertOldLogs(runtime, archives);
        assert.equal(runtime.disk.stat("/data/__cluster_metadata-1"), undefined);
        if (request.join) assert.equal(runtime.disk.stat("/data/__cluster_metadata-0"), undefined);
        else
          assert.deepEqual(
            (await readNodes(runtime, metadataPath)).voters.map(({ voterId }) => voterId),
            [2],
          );
      }
    }
    assert.ok(call > 50, `${call} calls`);
  });
}

test("a later rebuild from the same backup uses higher epochs, offsets and producer IDs", async () => {
  const counters = async (nowMs: number) => {
    const runtime = await survivor();
    runtime.clock.nowMs = () => nowMs;
    await rebuildQuorum(runtime, REQUEST, yes);
    const { epoch, offset, nextProducerId } = await readImage(runtime, "/data");
    return [epoch, offset, nextProducerId];
  };

  const [first, second] = [await counters(1.8e12), await counters(1.8e12 + 3_600_000)];
  assert.deepEqual(
    second.map((value, index) => value - first[index]!),
    [3_600, 3_600_000, 3_600_000],
  );
  assert.deepEqual(await counters(0), [1_000_002, 1_000_000_003, 1_000_000_000]);
  assert.equal((await counters(9e12))[0], 2 ** 30);
});

test("a node that was rebuilt by mistake can still join another node's quorum", async () => {
  const runtime = await survivor();
  const { archives } = (await rebuildQuorum(runtime, REQUEST, yes))!;
  await rebuildQuorum(runtime, { ...REQUEST, join: JOINED }, yes);
  assert.equal(startingClusterId(runtime), JOINED);
  assertOldLogs(runtime, archives);
});

for (const join of [undefined, JOINED]) {
  test(`a ${join ? "join" : "rebuild"} that omitted metadata.log.dir can be corrected`, async () => {
    const runtime = await survivor("/metadata");
    await rebuildQuorum(runtime, { ...REQUEST, join }, yes);
    await rebuildQuorum(runtime, { ...REQUEST, join, metadataPath: "/metadata" }, yes);
    assert.equal(readIdentity(runtime, "/metadata")!.clusterId, startingClusterId(runtime));
    assert.equal(runtime.disk.stat("/data/__cluster_metadata-0"), undefined);
    assert.equal((await readImage(runtime, "/metadata")).offset > 0, join === undefined);
  });
}

test("a rebuild that is not confirmed keeps the old cluster", async () => {
  const runtime = await survivor();
  assert.equal(await rebuildQuorum(runtime, REQUEST, async () => false), undefined);
  assert.equal(startingClusterId(runtime), "old");
  assertOldLogs(runtime, ["/data"]);
});

test("a joined node can be given an empty metadata directory", async () => {
  const runtime = await survivor();
  await rebuildQuorum(runtime, { ...REQUEST, join: JOINED }, yes);
  runtime.disk.makeFolder("/metadata");
  await rebuildQuorum(runtime, { ...REQUEST, join: JOINED, metadataPath: "/metadata" }, yes);
  assert.equal(readIdentity(runtime, "/metadata")!.clusterId, JOINED);
});

test("the marker omits the directory's own path, and its removal allows another rebuild", async () => {
  const runtime = await survivor();
  const first = await rebuildQuorum(runtime, REQUEST, yes);
  assert.equal(readRebuildMarker(runtime.disk, "/data")!.metadataPath, undefined);

  await removeRebuildMarker(runtime.disk, "/data");
  assert.notEqual((await rebuildQuorum(runtime, REQUEST, yes))!.clusterId, first!.clusterId);
});
