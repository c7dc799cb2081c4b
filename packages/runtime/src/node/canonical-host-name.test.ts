import assert from "node:assert/strict";
import { test } from "node:test";
import { canonicalHostName } from "./canonical-host-name.ts";

/** Returns the canonical name of a machine with this host name and these /etc/hosts lines. */
function machine(hostName: string, ...hosts: string[]): Promise<string> {
  const lines = hosts.map((line) => line.split(" "));
  return canonicalHostName({
    hostName,
    addressesOf: async (name) =>
      lines.filter(([, ...known]) => known.includes(name)).map(([address]) => address!),
    nameOf: async (address) => lines.find(([known]) => known === address)?.[1],
  });
}

// The expected names are from Java's InetAddress.getLocalHost().getCanonicalHostName().
test("the canonical name is the first name listed for the host's address", async () => {
  assert.equal(await machine("4f1c2a", "127.0.0.1 localhost", "172.17.0.2 4f1c2a"), "4f1c2a");
  assert.equal(await machine("pod", "10.1.1.1 pod.kafka.svc pod"), "pod.kafka.svc");
  assert.equal(await machine("vm", "127.0.0.1 localhost", "127.0.0.1 vm"), "localhost");
});

test("the address is returned if its reverse lookup is missing or resolves to another address", async () => {
  const names = {
    hostName: "me",
    addressesOf: async (name: string) => (name === "me" ? ["10.0.0.1"] : ["10.0.0.2"]),
    nameOf: async () => "stale",
  };
  assert.equal(await canonicalHostName(names), "10.0.0.1");
  assert.equal(await canonicalHostName({ ...names, nameOf: async () => undefined }), "10.0.0.1");
});

test("a host name that does not resolve is returned unchanged", async () => {
  assert.equal(await machine("nobody", "127.0.0.1 localhost"), "nobody");
});
