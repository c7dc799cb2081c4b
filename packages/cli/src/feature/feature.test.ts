import assert from "node:assert/strict";
import { test } from "node:test";
import { CommandRig } from "../command.fixture.ts";

test("feature commands describe, upgrade and downgrade feature levels", async () => {
  const rig = await CommandRig.start();
  const described = await rig.line("feature describe");
  assert.match(described.out, /^FEATURE +LEVEL +LOWEST +HIGHEST\n/);
  assert.match(described.out, /\neligible\.leader\.replicas\.version +0 +0 +1\n/);
  assert.match(
    described.out,
    /\nmetadata\.version +25 \(4\.0-IV3\) +25 \(4\.0-IV3\) +33 \(4\.4-IV2\)\n/,
  );
  const lines = [
    ["feature upgrade metadata.version=4.2 --dry-run", "metadata.version can be upgraded to 29.\n"],
    ["feature downgrade metadata.version=25", "metadata.version was downgraded to 25.\n"],
    [
      "feature upgrade metadata.version=4.1-IV0 eligible.leader.replicas.version=1",
      "metadata.version was upgraded to 26.\neligible.leader.replicas.version was upgraded to 1.\n",
    ],
    [
      "feature downgrade eligible.leader.replicas.version=0 --unsafe",
      "eligible.leader.replicas.version was downgraded to 0.\n",
    ],
  ] as const;
  for (const [line, out] of lines)
    assert.deepEqual(await rig.line(line), { code: 0, out, err: "" });
  const { epoch, features } = JSON.parse((await rig.line("feature describe --json")).out);
  assert.ok(epoch > 0);
  assert.deepEqual(
    features.find(({ name }: { name: string }) => name === "metadata.version"),
    { name: "metadata.version", supportedMin: 25, supportedMax: 33, finalizedLevel: 26 },
  );
});

const failures = [
  [
    "feature upgrade metadata.version",
    /found 'metadata\.version', expected FEATURE=LEVEL, such as/,
  ],
  [
    "feature upgrade metadata.version=3.9",
    /found 'metadata\.version=3\.9', expected FEATURE=LEVEL/,
  ],
  ["feature upgrade a=1 a=2", /feature upgrade: a is specified twice/],
  [
    "feature upgrade metadata.version=34",
    /only supports versions 25-33\. No changes were made\.\nRun 'naru feature describe'/,
  ],
  [
    "feature downgrade metadata.version=26",
    /newer version\. No changes .*\nUse 'naru feature upgrade' to change the level/,
  ],
  [
    "feature upgrade streams.version=1",
    /streams\.version\. Local controller 1 does not support this/,
  ],
] as const;

for (const [line, message] of failures) {
  test(`naru ${line}: fails with an actionable message`, async () => {
    const { code, out, err } = await (await CommandRig.start()).line(line);
    assert.deepEqual([code, out], [1, ""]);
    assert.match(err, message);
  });
}
