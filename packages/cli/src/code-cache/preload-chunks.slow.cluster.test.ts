// Goal: the code cache of `naru/testing` changes nothing but the speed.
// Method: programs load the built package in new processes, each test with its own temporary
// directory. A message that is edited in the cache shows whether a process ran the cached code.
import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as os from "node:os";
import * as path from "node:path";
import { afterEach, beforeEach, describe, test } from "node:test";
import { crc32 } from "node:zlib";
import { output } from "@naru/harness/processes";

const root = path.join(import.meta.dirname, "../../../..");
/** This text is in a function that V8 compiles only when a broker closes. */
const MESSAGE = "the test broker is closed";
const EDITED_MESSAGE = "THE TEST BROKER IS CLOSED";
const LOAD = `const { startTestBroker } = require("naru/testing");`;
const CLOSE_AND_FAIL = `
  const broker = await startTestBroker({ timeoutMs: 60_000 });
  await broker.close();
  const error = await broker.records("orders").catch((thrown) => thrown);`;
const asRoot = { skip: process.geteuid?.() !== 0 && "only root can change a file's owner" };

let temp = "";
let cacheDirectory = "";

function run(program: string, env: Record<string, string> = {}): Promise<string> {
  const unset = ["NODE_COMPILE_CACHE", "NODE_DISABLE_COMPILE_CACHE", "NODE_V8_COVERAGE"];
  const variables = Object.entries({ TMPDIR: temp, ...env }).map((pair) => pair.join("="));
  const command = [process.execPath, "--eval", `(async () => { ${program} })()`];

  return output("env", [...unset.flatMap((name) => ["-u", name]), ...variables, ...command], {
    cwd: root,
  });
}

async function printedMessage(env: Record<string, string> = {}, prelude = ""): Promise<string> {
  const text = await run(`${prelude} ${LOAD} ${CLOSE_AND_FAIL} console.log(error.message);`, env);
  return text.slice(0, MESSAGE.length);
}

/** Fills the cache, edits the message in it, and returns the edited file. */
async function editedCache(checksum: "valid" | "invalid"): Promise<string> {
  await printedMessage();
  const files = fs.readdirSync(cacheDirectory).map((name) => path.join(cacheDirectory, name));
  const file = files.find((each) => fs.readFileSync(each).includes(MESSAGE))!;

  const bytes = fs.readFileSync(file);
  bytes.write(EDITED_MESSAGE, bytes.indexOf(MESSAGE));
  if (checksum === "valid")
    bytes.set(new Uint8Array(Uint32Array.of(crc32(bytes.subarray(8))).buffer), 4);
  fs.writeFileSync(file, bytes);

  return file;
}

describe("the code cache of naru/testing", { skip: process.platform === "win32" }, () => {
  beforeEach(() => {
    temp = fs.mkdtempSync(path.join(os.tmpdir(), "naru-cache-test-"));
    cacheDirectory = path.join(temp, `naru-code-cache-${process.geteuid!()}`);
  });
  afterEach(() => fs.rmSync(temp, { recursive: true }));

  test("a later process runs the functions that the first test compiled", async () => {
    const file = await editedCache("valid");

    assert.equal(await printedMessage(), EDITED_MESSAGE);
    const modes = [cacheDirectory, file].map((each) => fs.statSync(each).mode & 0o777);
    assert.deepEqual(modes, [0o700, 0o600]);
  });

  test("a corrupt file is ignored and replaced", async () => {
    const file = await editedCache("invalid");

    assert.equal(await printedMessage(), MESSAGE);
    assert.ok(fs.readFileSync(file).includes(MESSAGE));
  });

  test("a require hook applies, and makes the cache of other text stale", async () => {
    await editedCache("valid");
    const hooked = "the test broker is HOOKED";
    const prelude = `
      const load = require.extensions[".js"];
      require.extensions[".js"] = (module, filename) => {
        const compile = module._compile.bind(module);
        module._compile = (text) => compile(text.replace("${MESSAGE}", "${hooked}"), filename);
        load(module, filename);
      };`;

    assert.equal(await printedMessage({}, prelude), hooked);
  });

  test("another user's directory or file is ignored", asRoot, async () => {
    const file = await editedCache("valid");

    fs.chownSync(cacheDirectory, 1, 1);
    assert.equal(await printedMessage(), MESSAGE);

    fs.chownSync(cacheDirectory, 0, 0);
    fs.chownSync(file, 1, 1);
    assert.equal(await printedMessage(), MESSAGE);
  });

  test("a symbolic link in place of the directory is ignored", async () => {
    await editedCache("valid");
    fs.renameSync(cacheDirectory, `${temp}/target`);
    fs.symlinkSync(`${temp}/target`, cacheDirectory);

    assert.equal(await printedMessage(), MESSAGE);
  });

  test("an unwritable cache is ignored, and leaves no temporary file", async () => {
    assert.equal(await printedMessage({ TMPDIR: `${temp}/missing` }), MESSAGE);

    const file = await editedCache("valid");
    fs.rmSync(file);
    fs.mkdirSync(file);
    const names = fs.readdirSync(cacheDirectory);

    assert.equal(await printedMessage(), MESSAGE);
    assert.deepEqual(fs.readdirSync(cacheDirectory), names);
  });

  for (const name of ["NODE_DISABLE_COMPILE_CACHE", "NODE_V8_COVERAGE"]) {
    test(`with ${name}, the cache is neither written nor read`, async () => {
      const env = { [name]: `${temp}/coverage` };
      await printedMessage(env);
      assert.ok(!fs.existsSync(cacheDirectory));

      await editedCache("valid");
      assert.equal(await printedMessage(env), MESSAGE);
    });
  }

  for (const [name, prelude] of Object.entries({
    "on Bun": `process.versions.bun = "1";`,
    "on Deno": `process.versions.deno = "2";`,
    "without file owners, as on Windows": "delete process.geteuid;",
    "with a bundler's module object": `
      const Module = require("node:module");
      Module.wrapper[0] += 'if (__filename.endsWith("testing.cjs")) module = { ...module };';`,
  })) {
    test(`${name}, no cache is written`, async () => {
      assert.equal(await printedMessage({}, prelude), MESSAGE);
      assert.deepEqual(fs.readdirSync(temp), []);
    });
  }

  test("Node's compile cache stays off, and holds the files if it is on", async () => {
    const printDirectory = `console.log(require("node:module").getCompileCacheDir());`;
    const program = `${LOAD} ${CLOSE_AND_FAIL} ${printDirectory}`;

    const directory = await run(program, { NODE_COMPILE_CACHE: `${temp}/node` });
    assert.ok(fs.globSync(`${directory.trim()}/naru-*`).length > 0);
    assert.ok(!fs.existsSync(cacheDirectory));

    assert.equal((await run(program)).trim(), "undefined");
  });

  for (const load of ["require", "await import"]) {
    test(`${load} shares classes with naru/client, in either order`, async () => {
      const imports = [
        `const { startTestBroker } = ${load}("naru/testing");`,
        `const { Kafka } = ${load}("naru/client");`,
      ];
      const check = `
        const invalid = await startTestBroker({ config: { typo: 1 } }).catch((thrown) => thrown);
        try {
          new Kafka({ typo: 1 });
        } catch (thrown) {
          console.log(thrown.name === "ConfigError" && invalid instanceof thrown.constructor);
        }`;

      // The first run writes the cache.
      for (const lines of [imports, imports, imports.toReversed()])
        assert.equal((await run(`${lines.join("")} ${CLOSE_AND_FAIL} ${check}`)).trim(), "true");
    });
  }

  test("stack traces are the same as without the cache", async () => {
    const program = `${LOAD} ${CLOSE_AND_FAIL} console.log(error.stack);`;
    const expected = await run(program, { NODE_DISABLE_COMPILE_CACHE: "1" });

    assert.match(expected, /chunk-.*\.cjs:\d+:\d+/);
    assert.deepEqual([await run(program), await run(program)], [expected, expected]);
  });

  test("a test's spies on node:fs do not record the saving", async () => {
    const program = `${LOAD}
      const { mock } = require("node:test");
      const names = ["openSync", "writeSync", "writeFileSync", "renameSync"];
      const broker = await startTestBroker();
      const spies = names.map((name) => mock.method(require("node:fs"), name));
      await broker.close();
      console.log(spies.map((spy) => spy.mock.callCount()).join(""));`;

    assert.equal((await run(program)).trim(), "0000");
    assert.ok(fs.readdirSync(cacheDirectory).length > 0);
  });
});
