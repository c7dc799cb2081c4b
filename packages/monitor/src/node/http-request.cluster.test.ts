import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { test } from "node:test";
import { nodeRuntime } from "@naru/runtime/node";
import { httpRequest } from "./http-request.ts";

test("credentials in a URL are percent-decoded, and a lone percent sign is kept", async () => {
  await using server = createServer((request, response) =>
    response.end(request.headers.authorization),
  );
  await once(server.listen(0, "127.0.0.1"), "listening");
  const url = `http://ann:100%sure%40@127.0.0.1:${(server.address() as AddressInfo).port}/`;
  const header = await httpRequest({ url, clock: nodeRuntime().clock });
  assert.equal(header, `Basic ${btoa("ann:100%sure@")}`);
});
