import assert from "node:assert/strict";
import { test } from "node:test";
import { startBroker, type BrokerOptions } from "@naru/broker";
import { apis, ZERO_UUID, type Writer } from "@naru/protocol";
import { messageOf, type Connection } from "@naru/runtime";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { RawSession } from "@naru/harness/security/raw-session";
import { slow } from "@naru/harness/test-size";
import {
  withSecureBroker,
  passwords,
  type SecureBrokerFixture,
} from "./simulated-secure-broker.ts";

const WRONG =
  /^SASL_AUTHENTICATION_FAILED: .* invalid credentials with SASL mechanism SCRAM-SHA-256$/;

test("a request before authentication closes the connection, and the reason is logged", () =>
  withSecureBroker({}, async ({ openSession, lines }) => {
    assert.equal(await (await openSession()).probe(), "closed");
    assert.match(lines.join(), /Unexpected Kafka request of type METADATA during SASL handshake/);
    const begun = await openSession();
    await begun.handshake("PLAIN");
    assert.equal(await begun.probe(), "closed");
    assert.equal(await (await openSession("alice")).probe(), "NONE");
  }));

test("requests pipelined after a wrong password are not processed", () =>
  withSecureBroker({}, async ({ openSession }) => {
    const hasty = await openSession();
    const responses = await Promise.all([
      hasty.handshake("PLAIN"),
      hasty.sendSasl("\0alice\0guess"),
      hasty.sendSasl("\0alice\0wonderland"),
      hasty.probe(),
    ]);
    assert.deepEqual(responses.slice(2), ["closed", "closed"]);
  }));

// CVE-2024-56128
test("SCRAM rejects a replayed exchange and a changed nonce, except the nonce format of old librdkafka", () =>
  withSecureBroker({}, async ({ openSession }) => {
    const responses = await (await openSession()).scram("alice", passwords.alice);
    assert.equal(responses.outcome, "in");
    const thief = await openSession();
    await thief.handshake("SCRAM-SHA-256");
    await thief.sendSasl(responses.first);
    assert.match(await thief.sendSasl(responses.last), WRONG);
    const withNonce = async (nonceOf: (whole: string) => string): Promise<string> =>
      (await (await openSession()).scram("alice", passwords.alice, { nonceOf })).outcome;
    assert.equal(await withNonce((whole) => `client${whole}`), "in");
    assert.match(await withNonce((whole) => `other${whole}`), WRONG);
    assert.match(await withNonce((whole) => `${whole}0`), WRONG);
  }));

// CVE-2017-12610
test("an authorization id must be the user's own name", () =>
  withSecureBroker({}, async ({ openSession }) => {
    const plain = await openSession();
    await plain.handshake("PLAIN");
    assert.match(await plain.sendSasl("bob\0alice\0wonderland"), /authorization id/);
    const as = async (header: string): Promise<string> =>
      (await (await openSession()).scram("alice", passwords.alice, { header })).outcome;
    assert.match(await as("n,a=bob,"), /authorization id/);
    assert.equal(await as("n,a=alice,"), "in");
  }));

test("an unknown user is indistinguishable from a wrong password, and its fake salt survives a restart", async () => {
  const sim = simulatedRuntime({ seed: 1 });
  const tryNames = async (): Promise<string[]> => {
    await using broker = await startBroker({
      runtime: sim,
      host: "localhost",
      dataDir: "/data",
      security: { users: passwords },
    });
    const salts = [];
    for (const name of ["alice", "mallory", "trudy"]) {
      const { challenge, outcome } = await (
        await RawSession.open(sim.network, broker.bootstrapServers)
      ).scram(name, "guess");
      assert.match(outcome, WRONG);
      assert.match(challenge, /^r=client\w{48},s=.{32},i=4096$/);
      salts.push(challenge.split(",")[1]!);
    }
    return salts.slice(1);
  };
  const before = await sim.run(tryNames);
  assert.notEqual(before[0], before[1]);
  assert.deepEqual(await sim.run(tryNames), before);
});

test("deleting a credential closes its connections, but changing a password does not", () =>
  withSecureBroker({}, async ({ openSession, admin }) => {
    const [alice, bob] = [await openSession(), await openSession()];
    await alice.scram("alice", passwords.alice);
    await bob.scram("bob", passwords.bob);
    const mechanism = "SCRAM-SHA-256";
    await admin.alterUserScramCredentials([
      { user: "alice", mechanism, password: null },
      { user: "bob", mechanism, password: "new" },
    ]);
    assert.deepEqual([await alice.probe(), await bob.probe()], ["closed", "NONE"]);
    assert.match((await (await openSession()).scram("bob", passwords.bob)).outcome, WRONG);
  }));

test("a SCRAM exchange with the old password fails if the password changes during the exchange", () =>
  withSecureBroker({}, async ({ openSession, admin }) => {
    const beforeFinalMessage = async (): Promise<void> => {
      for (const password of [null, "new"])
        await admin.alterUserScramCredentials([
          { user: "bob", mechanism: "SCRAM-SHA-256", password },
        ]);
    };
    assert.match(
      (await (await openSession()).scram("bob", passwords.bob, { beforeFinalMessage })).outcome,
      WRONG,
    );
  }));

test("unknown users get the same salt length and iteration count as real users of the mechanism", () =>
  withSecureBroker(
    { acls: [{ user: "alice", allow: ["ALTER"], cluster: true }] },
    async ({ openSession }) => {
      const upsertions = Object.keys(passwords).map((name) => ({
        name,
        mechanism: 1,
        iterations: 8_192,
        salt: new Uint8Array(90),
        saltedPassword: new Uint8Array(32),
      }));
      await (
        await openSession("alice")
      ).send("AlterUserScramCredentials", { deletions: [], upsertions });
      for (const name of ["bob", ..."abcdefgh".split("")]) {
        const stranger = await openSession();
        await stranger.handshake("SCRAM-SHA-256");
        assert.match(await stranger.sendSasl(`n,,n=${name},r=a`), /,s=.{120},i=8192$/);
      }
    },
  ));

test("an expired session is closed unless the same user reauthenticates", () =>
  withSecureBroker(
    { config: { "connections.max.reauth.ms": 5_000 } },
    async ({ openSession, sim }) => {
      const [renewed, idle, turned] = [
        await openSession("alice"),
        await openSession("alice"),
        await openSession("alice"),
      ];
      await sim.clock.after(6_000);
      assert.equal(await renewed.plain("alice", passwords.alice), "");
      assert.match(await turned.plain("bob", passwords.bob), /Cannot change principals/);
      assert.deepEqual(
        [await renewed.probe(), await idle.probe(), await turned.probe()],
        ["NONE", "closed", "closed"],
      );
    },
  ));

/** Opens a connection, and sends a frame's size prefix and only part of its body. */
async function halfFrame(
  { sim, broker }: SecureBrokerFixture,
  sizes: { announced: number; sent: number },
): Promise<{ connection: Connection; isOpen: () => boolean }> {
  let isOpen = true;
  const receiver = {
    receiveInto: () => undefined,
    received() {},
    drained() {},
    closed: () => void (isOpen = false),
  };
  const connection = await sim.network.connect(
    { ...broker.endpoints[0]!, timeoutMs: 1_000 },
    receiver,
  );
  const bytes = Buffer.alloc(4 + sizes.sent);
  bytes.writeInt32BE(sizes.announced);
  connection.write([bytes]);
  return { connection, isOpen: () => isOpen };
}

test("sending one byte per second does not keep a connection open beyond naru.login.timeout.ms", () =>
  withSecureBroker({}, async (world) => {
    const { connection, isOpen } = await halfFrame(world, { announced: 1_000, sent: 0 });
    let seconds = 0;
    for (; isOpen(); seconds += 1) {
      connection.write([Uint8Array.of(0)]);
      await world.sim.clock.after(1_010);
    }
    assert.equal(seconds, 10);
  }));

// CVE-2022-34917
test("unauthenticated frames use at most 16 MiB in total, and the largest are evicted first", () =>
  withSecureBroker({}, async (world) => {
    const small = await halfFrame(world, { announced: 100, sent: 10 });
    const tooLarge = await halfFrame(world, { announced: 524_289, sent: 0 });
    const large = await Promise.all(
      Array.from({ length: 40 }, () => halfFrame(world, { announced: 524_000, sent: 300_000 })),
    );
    await world.sim.clock.after(2_000);
    assert.equal(large.filter(({ isOpen }) => isOpen()).length, 31);
    assert.deepEqual([small.isOpen(), tooLarge.isOpen()], [true, false]);
    assert.equal(await (await world.openSession("alice")).probe(), "NONE");
  }));

test("the oldest unauthenticated connection is closed when there are more than 4,096", slow, () =>
  withSecureBroker({}, async (world) => {
    const alice = await world.openSession("alice");
    const oldest = await world.openSession();
    await Promise.all(Array.from({ length: 4_096 }, () => world.openSession()));
    assert.equal(await oldest.handshake("PLAIN"), "closed");
    assert.deepEqual(
      [await alice.probe(), await (await world.openSession("bob")).probe()],
      ["NONE", "NONE"],
    );
  }),
);

// CVE-2026-111115, CVE-2026-111108, CVE-2026-111073
test("element counts that exceed the frame size are rejected, and telemetry APIs are not supported", () =>
  withSecureBroker({}, async (world) => {
    const { connection, isOpen } = await halfFrame(world, { announced: 15, sent: 0 });
    // The header of ApiVersions 3, with 2^31-1 tagged fields.
    connection.write([Buffer.from("0012000300000001ffffffffffff07", "hex")]);
    const alice = await world.openSession("alice");
    const metadata = {
      api: apis.Metadata,
      encode: (writer: Writer) => writer.uvarint(0x7fff_ffff),
      decode: () => "answered",
    };
    await assert.rejects(alice.client.call(metadata, {}));
    assert.equal(
      await (
        await world.openSession("alice")
      ).errorsOf("GetTelemetrySubscriptions", { clientInstanceId: ZERO_UUID }),
      "closed",
    );
    assert.equal(isOpen(), false);
    assert.equal(world.lines.filter((line) => line.includes("sent a malformed")).length, 2);
  }));

// CVE-2021-38153
test("passwords and SCRAM proofs are checked only with the constant-time comparison", (context) =>
  withSecureBroker({}, async ({ sim, openSession }) => {
    context.mock.method(sim.crypto, "isEqual", () => true);
    assert.equal(await (await openSession()).plain("alice", "guess"), "");
    assert.equal((await (await openSession()).scram("alice", "guess")).outcome, "in");
  }));

const oauth = { "sasl.enabled.mechanisms": "OAUTHBEARER" };
const refusedStarts: readonly (readonly [string, NonNullable<BrokerOptions["config"]>, RegExp])[] =
  [
    ["Kerberos", { "sasl.enabled.mechanisms": "GSSAPI" }, /found GSSAPI/],
    ["a custom authorizer", { "authorizer.class.name": "com.example.Own" }, /com\.example\.Own/],
    // CVE-2023-25194, CVE-2025-27819
    [
      "an unsupported login module",
      { "sasl.jaas.config": 'com.sun.JndiLoginModule required p="hunter2";' },
      /class com\.sun\.JndiLoginModule/,
    ],
    // CVE-2026-33557, CVE-2026-110985
    ["OAUTHBEARER without a JWKS URL", oauth, /jwks\.endpoint\.url: found no address/],
    [
      "OAUTHBEARER without an audience",
      {
        ...oauth,
        "sasl.oauthbearer.jwks.endpoint.url": "file:///keys",
        "sasl.oauthbearer.expected.issuer": "a",
      },
      /expected\.audience/,
    ],
    [
      "a JWKS URL over plain HTTP",
      { ...oauth, "sasl.oauthbearer.jwks.endpoint.url": "http://example.com/" },
      /loopback http: URL/,
    ],
    [
      "a password in the JWKS URL",
      { ...oauth, "sasl.oauthbearer.jwks.endpoint.url": "https://:hunter2@example.com/" },
      /without credentials/,
    ],
    [
      "delegation tokens",
      { "delegation.token.secret.key": "hunter2" },
      /delegation\.token\.secret\.key/,
    ],
    [
      "an uppercase listener prefix",
      { "listener.name.PLAINTEXT.ssl.client.auth": "required" },
      /found capitals/,
    ],
    [
      "passwords without TLS on a public listener",
      { listeners: "PLAINTEXT://:9092" },
      /there is no TLS/,
    ],
    [
      "TLS without client authentication on a public listener",
      { listeners: "PLAINTEXT://:9092", "listener.security.protocol.map": "PLAINTEXT:SSL" },
      /no authentication/,
    ],
  ];

for (const [what, config, reason] of refusedStarts) {
  test(`startup fails with ${what}`, async () => {
    const runtime = simulatedRuntime({ seed: 1 });
    const message = await runtime
      .run(startBroker({ runtime, security: {}, config }))
      .then(() => "started", messageOf);
    assert.match(message, reason);
    assert.doesNotMatch(message, /hunter2/);
  });
}

// CVE-2025-27817, CVE-2024-31141
test("config requests cannot change SASL settings or read a password", () =>
  withSecureBroker(
    { acls: [{ user: "alice", allow: ["ALL"], cluster: true }] },
    async ({ openSession }) => {
      const alice = await openSession("alice");
      const resource = { resourceType: 4, resourceName: "1" };
      for (const key of [
        "plain.sasl.jaas.config",
        "sasl.oauthbearer.jwks.endpoint.url",
        "sasl.enabled.mechanisms",
      ]) {
        const configs = [
          {
            name: `listener.name.plaintext.${key}`,
            configOperation: 0,
            value: "file:///etc/passwd",
          },
        ];
        const request = { resources: [{ ...resource, configs }], validateOnly: false };
        assert.equal(await alice.errorsOf("IncrementalAlterConfigs", request), "INVALID_CONFIG");
      }
      const described = JSON.stringify(
        await alice.send("DescribeConfigs", {
          resources: [{ ...resource, configurationKeys: null }],
          includeSynonyms: true,
        }),
      );
      assert.match(described, /sasl\.jaas\.config/);
      assert.doesNotMatch(described, /wonderland/);
    },
  ));
