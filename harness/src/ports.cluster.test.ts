import assert from "node:assert/strict";
import { once } from "node:events";
import * as http from "node:http";
import { test } from "node:test";
import { freePort, quorumPort } from "./ports.ts";

test("fetch can reach a server on each allocated port", async () => {
  for (let count = 0; count < 100; count += 1) {
    const port = await freePort();
    await using server = http.createServer((_, response) => response.end(String(port)));
    await once(server.listen(port, "127.0.0.1"), "listening");

    const response = await fetch(`http://127.0.0.1:${port}`);

    assert.equal(await response.text(), String(port));
  }
});

test("the ports of two quorums never overlap, even before their nodes listen", async () => {
  const ports = await Promise.all(Array.from({ length: 20 }, quorumPort));
  const used = ports.flatMap((port) => [-1, 0, 1, 2, 3, 100, 200].map((offset) => port + offset));

  assert.equal(new Set(used).size, used.length);
});
