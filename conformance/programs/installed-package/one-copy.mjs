// `import` and `require` return the same exports, and importing the client does not load the
// broker.
import assert from "node:assert/strict";
import * as fs from "node:fs";
import { createRequire } from "node:module";
import { Kafka } from "naru/client";

const require = createRequire(import.meta.url);
const isBrokerLoaded = () =>
  Object.keys(require.cache).some((file) =>
    fs.readFileSync(file, "utf8").includes("// packages/broker/"),
  );

assert.equal(require("naru/client").Kafka, Kafka);
assert.equal(isBrokerLoaded(), false);

// The root entry only throws an error that names the subpaths.
const subpaths = Object.keys(require("naru/package.json").exports).filter((each) => each !== ".");
for (const subpath of subpaths.filter((each) => !/nestjs|types|package\.json/.test(each))) {
  const name = `naru${subpath.slice(1)}`;
  assert.deepEqual({ ...(await import(name)) }, { ...require(name) }, name);
}
assert.equal(isBrokerLoaded(), true);
