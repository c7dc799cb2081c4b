import assert from "node:assert/strict";
import { test } from "node:test";
import { resolveConfigProviders } from "./config-providers.ts";

const PACKAGE = "org.apache.kafka.common.config.provider";
const files = new Map([
  ["/secrets/tls.properties", "store=pa$&ss\nnested=${env:RACK}"],
  ["/secrets/token", "abc"],
  ["/secrets-2/token", "other"],
]);

function resolve(value: string, more: Record<string, string> = {}): string | undefined {
  const settings = {
    "config.providers": "file, env,dir",
    "config.providers.file.class": `${PACKAGE}.FileConfigProvider`,
    "config.providers.env.class": `${PACKAGE}.EnvVarConfigProvider`,
    "config.providers.dir.class": `${PACKAGE}.DirectoryConfigProvider`,
    ...more,
    "broker.rack": value,
  };
  const entries = Object.entries(settings).map(([key, value]) => ({ key, value, source: "test" }));
  const resolved = resolveConfigProviders(entries, {
    readFile: (path) => Buffer.from(files.get(path) ?? assert.fail("no such file")),
    variable: (name) => (name === "RACK" ? "east" : undefined),
  });
  assert.deepEqual(
    resolved.map(({ key }) => key),
    ["config.providers", "broker.rack"],
  );
  return resolved[1]?.value;
}

test("placeholders of declared providers are resolved, but not recursively", () => {
  assert.equal(resolve("${env:RACK}-${file:/secrets/tls.properties:store}"), "east-pa$&ss");
  assert.equal(resolve("${dir:/secrets:token}"), "abc");
  assert.equal(resolve("${file:/secrets/tls.properties:nested}"), "${env:RACK}");
  assert.equal(resolve("${vault:a:b}"), "${vault:a:b}");
});

test("all missing values are reported at once", () => {
  assert.throws(
    () => resolve("${env:ZONE} ${file:/none:a} ${file:/secrets/tls.properties:a} ${file:a}"),
    /unset or empty.*no such file.*no such property.*a path and a key/s,
  );
});

test("an unsupported provider class is rejected", () => {
  assert.throws(
    () => resolve("", { "config.providers.env.class": "com.example.Vault" }),
    /config\.providers\.env\.class must be one of/,
  );
});

test("allowed.paths and allowlist.pattern restrict the providers", () => {
  const limits = {
    "config.providers.dir.param.allowed.paths": "/secrets,",
    "config.providers.env.param.allowlist.pattern": "RA",
  };
  assert.equal(resolve("${dir:/secrets:token}", limits), "abc");
  assert.throws(() => resolve("${dir:/secrets-2:token}", limits), /outside allowed\.paths/);
  assert.throws(() => resolve("${dir:/secrets:../secrets-2/token}", limits), /outside/);
  assert.throws(() => resolve("${env:RACK}", limits), /does not match allowlist/);
});
