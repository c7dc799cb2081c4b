#!/usr/bin/env node
// Starts the naru command: from its bundle, or in a checkout without one from the sources.
//
// Nothing newer than Node 18 may stand here, so that an old Node can say that it is too old.

// 22.18 is the first Node that runs TypeScript as it is.
const [major = 0, minor = 0] = process.versions.node.split(".").map(Number);
const isOldNode = major < 22 || (major === 22 && minor < 18);

if (isOldNode) {
  fail(`Node ${process.versions.node} runs it, expected 22.18 or newer. Install a newer Node.`);
} else {
  await run(process.argv.slice(2));
}

async function run(words) {
  // An import would load all that these modules offer, streams and watchers too.
  const { existsSync } = process.getBuiltinModule("node:fs");
  const { enableCompileCache } = process.getBuiltinModule("node:module");
  const { fileURLToPath } = process.getBuiltinModule("node:url");
  const bundle = new URL("../dist/bundle/naru.mjs", import.meta.url);
  const source = new URL("../src/main.ts", import.meta.url);
  if (existsSync(bundle)) {
    // Keeps what was compiled, so that the next start is faster.
    enableCompileCache();
    if (words[0] !== "start" || words.includes("--secure")) await import(bundle.href);
    else (await import("./run-compiled.mjs")).runCompiled(new URL("start.js", bundle));
  } else if (existsSync(source) && process.execve !== undefined) {
    // The sources of the packages are found by a condition that only the command line can set. This
    // process becomes that command, so signals still reach it.
    const node = [process.execPath, "--conditions=@naru/source", fileURLToPath(source)];
    process.execve(process.execPath, [...node, ...words], process.env);
  } else {
    fail(`${fileURLToPath(bundle)} was not found. Run 'npm run bundle' in the checkout.`);
  }
}

function fail(text) {
  process.stderr.write(`naru: ${text}\n`);
  process.exitCode = 1;
}
