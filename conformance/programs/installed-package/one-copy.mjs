// `import` and `require` return the same exports, the root shares them with its subpaths, and
// importing it does not load the broker.
import assert from "node:assert/strict";
import * as fs from "node:fs";
import { createRequire } from "node:module";
import * as naru from "naru";
import * as client from "naru/client";
import * as listener from "naru/listener";

const require = createRequire(import.meta.url);
const isBrokerLoaded = () =>
  Object.keys(require.cache).some((file) =>
    fs.readFileSync(file, "utf8").includes("// packages/broker/"),
  );

assert.deepEqual({ ...naru }, { ...client, ...listener });
assert.equal(isBrokerLoaded(), false);

const subpaths = Object.keys(require("naru/package.json").exports);
for (const subpath of subpaths.filter((each) => !/nestjs|types|package\.json/.test(each))) {
  const name = `naru${subpath.slice(1)}`;
  assert.deepEqual({ ...(await import(name)) }, { ...require(name) }, name);
}
assert.equal(isBrokerLoaded(), true);
