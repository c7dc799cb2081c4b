import assert from "node:assert/strict";
import { test } from "node:test";
import { parseBootstrapServers } from "./bootstrap-servers.ts";

test("parses a comma-separated string or an array, with IPv6 hosts in brackets", () => {
  const expected = [
    { host: "localhost", port: 9092 },
    { host: "::1", port: 1 },
  ];
  assert.deepEqual(parseBootstrapServers("localhost:9092, [::1]:1,"), expected);
  assert.deepEqual(parseBootstrapServers(["localhost:9092", "[::1]:1"]), expected);
  assert.deepEqual(parseBootstrapServers(":9092,[::1]:1"), expected);
});

for (const wrong of ["", "localhost", "localhost:0", "localhost:65536", "localhost:x"]) {
  test(`'${wrong}' is rejected with an error that names bootstrap.servers`, () => {
    assert.throws(() => parseBootstrapServers(wrong), {
      code: "INVALID_CONFIG",
      message: /bootstrap\.servers is '.*', expected host:port/,
    });
  });
}

test("a listener prefix is dropped, and quotes or other separators are rejected", () => {
  assert.deepEqual(parseBootstrapServers("PLAINTEXT://a:1, SASL_SSL://[::1]:2"), [
    { host: "a", port: 1 },
    { host: "::1", port: 2 },
  ]);
  for (const text of ["a:1;b:2", "a:1 b:2", '"a:1,b:2"', "PLAINTEXT://a"]) {
    assert.throws(() => parseBootstrapServers(text), /expected host:port/, text);
  }
});
