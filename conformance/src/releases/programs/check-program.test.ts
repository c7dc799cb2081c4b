import assert from "node:assert/strict";
import { test } from "node:test";
import { checkProgram, upgradeStepsOf } from "./check-program.ts";

const changelog = `# Changelog

## 2.0.0

### Upgrade steps

- **Rename a.** It is now **b**.
- **Set c.**

### Other changes

- **Faster.**

## 1.0.0

### Upgrade steps

- **Old step.**
`;
const working = { name: "a", files: ["a.mts"], run: async () => {} };
const failing = { ...working, run: () => Promise.reject(new Error("wrong output")) };
const typeError = ["a.mts(1,10): error TS2305: no exported member"];

const check = (program: typeof working, step?: string, compilerErrors: string[] = []) =>
  checkProgram(program, { compilerErrors, step, changelog });

test("only the upgrade steps of the newest version count", () => {
  assert.deepEqual(upgradeStepsOf(changelog), ["Rename a.", "Set c."]);
  assert.deepEqual(upgradeStepsOf(changelog.replace("## 2", "## 3.0.0\n\n## 2")), []);
});

test("a program without an upgrade step must compile and run", async () => {
  await check(working, undefined, [`other-${typeError[0]}`]);
  await assert.rejects(check(working, undefined, typeError), /does not compile:\n.*TS2305/);
  await assert.rejects(check(failing), /wrong output/);
});

test("a listed program must fail, and its step must be in the changelog", async () => {
  await check(failing, "Set c.");
  await check(working, "Rename a.", typeError);
  await assert.rejects(check(working, "Set c."), /The program works/);
  let runCount = 0;
  await check({ ...working, run: async () => assert.ok((runCount += 1) < 3) }, "Set c.");
  await assert.rejects(check(failing, "Old step."), /has no upgrade step/);
});
