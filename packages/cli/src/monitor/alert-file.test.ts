import assert from "node:assert/strict";
import { test } from "node:test";
import { alertTargets } from "./alert-file.ts";

test("comments are removed, and a # inside a target is kept", () => {
  const lines = [
    "# Receivers",
    "webhook:http://a/night  # night shift",
    "",
    "  # exec:/bin/old",
    "slack:https://b/c#d\t#ops",
    "exec:/opt/on call/page",
  ];
  for (const lineEnd of ["\n", "\r\n", "\r"]) {
    assert.deepEqual(alertTargets(lines.join(lineEnd)), [
      "webhook:http://a/night",
      "slack:https://b/c#d",
      "exec:/opt/on call/page",
    ]);
  }
});
