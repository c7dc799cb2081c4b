import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as os from "node:os";
import * as path from "node:path";
import { test } from "node:test";
import { openTelemetryApi } from "./open-telemetry-api.ts";

test("an OpenTelemetry API without metrics is ignored, with one warning", (t) => {
  const directory = fs.mkdtempSync(path.join(os.tmpdir(), "naru-api-"));
  t.after(() => fs.rmSync(directory, { recursive: true }));
  const scope = path.join(directory, "node_modules/@opentelemetry");
  fs.mkdirSync(scope, { recursive: true });
  fs.writeFileSync(path.join(scope, "api.js"), "exports.trace = {};");
  const { mock } = t.mock.method(process, "emitWarning", () => {});

  const from = path.join(directory, "main.js");
  assert.deepEqual([openTelemetryApi(from), openTelemetryApi(from)], [undefined, undefined]);
  assert.equal(mock.callCount(), 1);
  assert.match(String(mock.calls[0]?.arguments[0]), /1\.4 or later/);
});
