import assert from "node:assert/strict";
import { once } from "node:events";
import * as http from "node:http";
import { test } from "node:test";
import { freePort } from "./ports.ts";

test("fetch can reach a server on each allocated port", async () => {
  for (let count = 0; count < 100; count += 1) {
    const port = await freePort();
    await using server = http.createServer((_, response) => response.end(String(port)));
    await once(server.listen(port, "127.0.0.1"), "listening");

    const response = await fetch(`http://127.0.0.1:${port}`);

    assert.equal(await response.text(), String(port));
  }
});
