import assert from "node:assert/strict";
import { test } from "node:test";
import { readBrokerOptions } from "./broker-options.ts";
import { bridgeAddress } from "./container-listener.ts";

const [HOST, BIND] = ["naru.containers.host", "naru.containers.bind"];

test("the address of docker0 is found in the routing tables", () => {
  const route = (name: string, subnet: string) =>
    `${name}\t${subnet}\t00000000\t0001\t0\t0\t0\t0000FFFF\t0\n`;
  const trie = ["10.0.0.7", "172.17.0.5"]
    .map((address) => `  |-- ${address}\n     /32 host LOCAL\n`)
    .join("");

  assert.equal(
    bridgeAddress(route("eth0", "0000000A") + route("docker0", "000011AC"), trie),
    "172.17.0.5",
  );
  assert.equal(bridgeAddress(route("eth0", "0000000A"), trie), undefined);
});

test("all interfaces need insecureListen, and a note says who can connect", () => {
  const config = { [HOST]: "host", [BIND]: "0.0.0.0" };
  assert.throws(() => readBrokerOptions({ config }), /insecureListen/);
  assert.match(readBrokerOptions({ config, insecureListen: true }).exposures.join(), /any machine/);
});

test("invalid and ineffective settings are rejected", () => {
  for (const config of [
    ...["", "0.0.0.0", "host:9092"].map((name) => ({ [HOST]: name })),
    ...["", "::", "0", "00.0.0.0"].map((bind) => ({ [HOST]: "host", [BIND]: bind })),
    { [BIND]: "10.0.0.1" },
    { [HOST]: "host", "listener.security.protocol.map": "PLAINTEXT:SSL,CONTROLLER:SSL" },
  ])
    assert.throws(() => readBrokerOptions({ config }), /naru\.containers/, JSON.stringify(config));
});
