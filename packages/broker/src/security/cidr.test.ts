// The expected results and messages are those of Apache Kafka 4.4.0.
import assert from "node:assert/strict";
import { test } from "node:test";
import { cidrProblem, hostMatches } from "./cidr.ts";

for (const [host, inside, outside] of [
  [
    "10.1.0.0/16",
    "10.1.0.0 10.1.255.255 ::ffff:10.1.2.3 ::ffff:a01:203",
    "10.0.255.255 10.2.0.0 ::a01:203",
  ],
  ["10.1.2.3/23", "10.1.2.0 10.1.3.255", "10.1.1.255 10.1.4.0"],
  ["010.001.2.3/32", "10.1.2.3", "8.1.2.3 10.1.2.4"],
  ["0.0.0.0/0", "0.0.0.1 255.255.255.255", "0.0.0.0 ::1 localhost *"],
  ["::/0", "0:0:0:0:0:0:0:1 ffff::", "127.0.0.1 ::ffff:127.0.0.1"],
  ["2001:DB8::/33", "2001:db8:7fff::1", "2001:db8:8000::"],
  ["[fe80::%1]/+10", "fe80::1%eth0 febf::", "fec0::"],
  ["64:ff9b::1.2.3.0/120", "64:ff9b::102:3ff", "64:ff9b::102:400"],
] as const) {
  test(`${host} contains only its own addresses`, () => {
    assert.equal(cidrProblem(host), undefined);
    const matching = `${inside} ${outside}`.split(" ").filter((each) => hostMatches(host, each));
    assert.equal(matching.join(" "), inside);
  });
}

for (const [host, reason] of [
  ["localhost/8", "Could not parse [localhost/8]"],
  ["127.0.0/8", "Could not parse [127.0.0/8]"],
  ["127.0.0.256/40", "Value [256] not in range [0,255]"],
  ["127.0.0.1/33", "Value [33] not in range [0,32]"],
  ["::1/", "Could not parse [::1/] - invalid prefix length"],
  ["::1/129", "Could not parse [::1/129] - prefix length must be between 0 and 128"],
  ["::1::/8", "Could not parse [::1::]"],
  ["0:0:0:0:0:0:0:1::/8", "Could not parse [0:0:0:0:0:0:0:1::]"],
  ["::ffff:127.0.0.0/104", "Could not parse [::ffff:127.0.0.0] - not an IPv6 address"],
] as const) {
  test(`${host} is invalid and matches nothing`, () => {
    assert.equal(cidrProblem(host), `Invalid CIDR notation '${host}': ${reason}`);
    assert.ok(!hostMatches(host, "127.0.0.1") && !hostMatches(host, "::1"));
  });
}
