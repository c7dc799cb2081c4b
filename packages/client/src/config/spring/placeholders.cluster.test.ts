import assert from "node:assert/strict";
import { homedir, tmpdir } from "node:os";
import { test } from "node:test";
import { fromSpring } from "../from-spring.ts";

function clientIdOf(value: string, env = {}): unknown {
  return fromSpring(`spring.kafka.client-id=${value}`, { path: "a.properties", env }).clientId;
}

test("user.home and java.io.tmpdir have the values that a JVM gives them", () => {
  assert.equal(clientIdOf("${user.home}"), homedir());
  assert.equal(clientIdOf("${java.io.tmpdir:unused}"), tmpdir());
  assert.equal(clientIdOf("${user.home}", { USER_HOME: "/srv" }), "/srv");
});
