import assert from "node:assert/strict";
import * as net from "node:net";
import * as os from "node:os";
import { test, type TestContext } from "node:test";

import { listenOn } from "./listen-on.ts";

const addresses = Object.values(os.networkInterfaces()).flat();
const skip = !addresses.some((each) => each?.address === "::1") && "this machine has no ::1";

async function listen(t: TestContext, host: string, port = 0, create = () => net.createServer()) {
  const bound = await listenOn({ host, port }, create);
  for (const server of bound.servers) t.after(() => server.close());
  const actual = bound.servers.map((server) => server.address() as net.AddressInfo);
  assert.ok(actual.every((each) => each.port === bound.port));
  return { port: bound.port, hosts: actual.map(({ address }) => address) };
}

/** Creates servers, of which the second one fails to listen. */
function secondFails(code: string) {
  let count = 0;
  return () => {
    const server = net.createServer();
    count += 1;
    if (count !== 2) return server;
    const fail = (target: { close?(): void }) => {
      target.close?.();
      server.emit("error", Object.assign(new Error(code), { code }));
    };
    return Object.assign(server, { listen: fail });
  };
}

test(
  "localhost binds both loopback addresses, and a numeric host only itself",
  { skip },
  async (t) => {
    assert.deepEqual((await listen(t, "localhost")).hosts, ["127.0.0.1", "::1"]);
    assert.deepEqual((await listen(t, "127.0.0.1")).hosts, ["127.0.0.1"]);
    assert.deepEqual((await listen(t, "::1")).hosts, ["::1"]);
  },
);

test("localhost works on a machine without ::1", async (t) => {
  for (const code of ["EADDRNOTAVAIL", "EAFNOSUPPORT"])
    assert.deepEqual((await listen(t, "localhost", 0, secondFails(code))).hosts, ["127.0.0.1"]);
});

test("a port that is in use on ::1 is rejected, and released on 127.0.0.1", { skip }, async (t) => {
  const { port, servers } = await listenOn({ host: "localhost", port: 0 }, () =>
    net.createServer(),
  );
  servers[0]!.close();
  t.after(() => servers[1]!.close());

  await assert.rejects(listen(t, "localhost", port), { code: "EADDRINUSE" });
  assert.equal((await listen(t, "127.0.0.1", port)).port, port);
});

test("port 0 selects another port if the first is in use on ::1", { skip }, async (t) => {
  const { hosts } = await listen(t, "localhost", 0, secondFails("EADDRINUSE"));
  assert.deepEqual(hosts, ["127.0.0.1", "::1"]);
});
