import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import * as fs from "node:fs";
import * as path from "node:path";
import { after, describe, test } from "node:test";
import { pathToFileURL } from "node:url";
import { repository } from "@naru/harness/brokers/naru";
import { newDirectory, removeAllDirectories } from "@naru/harness/temp-directories";
import type { Suite } from "./runner/suite.ts";
import { shards, suites } from "./suites.ts";

/** These need root and emulators. `npm run platforms` runs them. */
const PLATFORM_SUITES = ["arm64", "image", "wine"];

after(removeAllDirectories);

test("every suite is in exactly one shard", async () => {
  const omitted: string[] = [];
  for (const file of fs.globSync("**/*.suite.ts", { cwd: import.meta.dirname })) {
    const module = await import(pathToFileURL(path.join(import.meta.dirname, file)).href);
    for (const exported of Object.values<Suite>(module))
      if (Object.hasOwn(exported, "run") && !suites.includes(exported)) omitted.push(exported.name);
  }

  assert.deepEqual(omitted.toSorted(), PLATFORM_SUITES);
  assert.equal(new Set(suites.map(({ name }) => name)).size, suites.length);
});

/**
 * Runs a copy of .ci/run with stub commands. A stub fails if its arguments contain `failing`.
 * `scripts` replaces commands by name.
 */
function runCi(args: readonly string[], failing = "nothing", scripts: Record<string, string> = {}) {
  const root = newDirectory("ci");
  const bin = path.join(root, "node_modules/.bin");
  const stub = `#!/bin/sh\necho "ran \${0##*/} $*"\ncase "$*" in *${failing}*) exit 1 ;; esac\n`;
  fs.cpSync(path.join(repository, ".ci"), path.join(root, ".ci"), { recursive: true });
  fs.mkdirSync(bin, { recursive: true });
  for (const name of ["npm", "node", "python3", "apt-get", "sudo"])
    fs.writeFileSync(path.join(bin, name), stub, { mode: 0o755 });
  for (const [name, script] of Object.entries(scripts))
    fs.writeFileSync(path.join(bin, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });

  const env = { PATH: `${bin}:${process.env["PATH"]}`, NARU_CONFORMANCE_SEED: "7" };
  return spawnSync(path.join(root, ".ci/run"), args, { env, encoding: "utf8" });
}

/** Returns the npm commands of a run, with one entry for each conformance shard. */
function stepsOf(...args: string[]): string[] {
  const { status, stdout, stderr } = runCi(args);
  assert.equal(status, 0, stderr);
  return stdout.match(/^ran npm .*/gm)!.flatMap((line) => line.match(/--shard \S+/g) ?? [line]);
}

describe(".ci/run", { skip: process.platform !== "linux" && "it needs GNU tools" }, () => {
  test("the hosted jobs together run every step and every conformance shard", () => {
    const workflow = fs.readFileSync(path.join(repository, ".github/workflows/ci.yml"), "utf8");
    const hosted = [...workflow.match(/(?<=^ +- )[a-z-]+$/gm)!];
    assert.deepEqual(hosted, runCi(["--list"]).stdout.trim().split("\n"));

    const steps = new Set(hosted.flatMap((shard) => stepsOf(shard)));
    assert.deepEqual(steps, new Set(stepsOf()));
    for (const shard of Object.keys(shards)) assert.ok(steps.has(`--shard ${shard}`), shard);
  });

  test("--all selects the long form, and an unknown shard is rejected", () => {
    assert.match(runCi(["--all", "broker"]).stdout, /run conformance -- --shard broker --all$/m);
    assert.match(runCi(["--all", "slow"]).stdout, /run test:slow -- --size large$/m);
    assert.equal(runCi(["borker"]).status, 2);
  });

  test("a failure in the foreground or background fails the run, after the other steps", () => {
    for (const failing of ["check", "endurance"]) {
      const { status, stdout } = runCi([], failing);
      assert.equal(status, 1);
      assert.match(stdout, new RegExp(`ran npm run conformance[^]*ci: failed: .*${failing}`));
    }
  });

  test("a step ends only after its output is printed and logged", () => {
    const delayed = 'sleep 0.3; command -p "${0##*/}" "$@"';
    const { stdout, stderr } = runCi(["test"], "test", { tee: delayed, tail: delayed });

    assert.equal(stderr, "");
    assert.match(stdout, /ran npm test\n=== npm test: ended with 1/);
    assert.match(stdout, /=== failures of npm test\nran npm test\n/);
  });
});
