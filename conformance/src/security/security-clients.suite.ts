import assert from "node:assert/strict";
import fs from "node:fs";
import { saslHandshakeCall } from "@naru/protocol/messages/sasl-handshake";
import { procFiles } from "@naru/harness/prerequisites";
import {
  grant,
  PASSWORD,
  loopbackAddressOf,
  startSecured,
  type SecuredBroker,
} from "@naru/harness/security/secured-broker";
import { TestKeys } from "@naru/harness/security/test-keys";
import { calls } from "@naru/harness/wire/calls";
import { WireConnection } from "@naru/harness/wire/connection";
import type { Suite } from "../runner/suite.ts";
import { checkFloods } from "./connection-floods.ts";
import { loginClients, type LoginClient } from "./third-party-clients.ts";
import type { LoginTrial } from "./reauthentication.ts";

const mechanisms = ["SSL", "PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", "OAUTHBEARER"] as const;
const AUTH_FAILURE = /authenticat|login failed|oauth/i;

interface Case extends Partial<LoginTrial> {
  readonly outcome: RegExp;
}

/** Authenticates seven clients to Naru's broker with every mechanism that each supports. */
export const securityClients: Suite = {
  name: "security-clients",
  about:
    "third-party clients work over TLS with each mechanism, and get clear errors when rejected",
  targets: ["naru"],
  needs: [],
  limitMs: 450_000,
  checkLimitMs: 200_000,
  async run({ check, directory, note, isLong }) {
    const keys = await TestKeys.make(directory);
    keys.write("alice.pem", await keys.identity("CN=alice"));
    const clients: LoginClient[] = [];
    for (const client of loginClients) {
      const missing = await client.need?.missing();
      if (missing === undefined) clients.push(client);
      else note(`${client.name} is left out: ${missing}`);
    }
    await using secured = await start(keys, {});
    const cases: Case[] = [
      ...mechanisms.map((mechanism) => ({
        mechanism,
        secret: mechanism === "OAUTHBEARER" ? keys.token() : PASSWORD,
        outcome: /^ok$/,
      })),
      { secret: "guess", outcome: AUTH_FAILURE },
      { mechanism: "OAUTHBEARER", secret: keys.token({ exp: 1e9 }), outcome: AUTH_FAILURE },
      { user: "bob", outcome: /authoriz|may not/i },
    ];
    for (const client of clients) {
      const clientCases = cases.filter(
        ({ mechanism }) => client.isKcat !== true || mechanism !== "OAUTHBEARER",
      );
      await check(
        `${client.name} authenticates with each mechanism, and is rejected without valid credentials or ACLs`,
        () => runCases(client, clientCases, { secured, keys }),
      );
    }
    await check("raw SASL tokens are accepted after SaslHandshake v0, as sarama needs", () =>
      checkRawSaslTokens(secured),
    );
    if ((await procFiles.missing()) === undefined)
      await checkFloods({ check, note, isLong }, secured, keys);
    if (isLong)
      await check("clients run for a minute with 5 s sessions and rotating certificates", () =>
        checkReauthUnderLoad(clients, keys),
      );
  },
};

async function start(keys: TestKeys, settings: Record<string, string>): Promise<SecuredBroker> {
  const secured = await startSecured("naru", {
    keys,
    users: ["alice", "bob"],
    settings: { "socket.listen.backlog.size": "2048", ...settings },
  });
  await secured.kafka.admin().createAcls([
    ...grant("alice", ["read", "write"], {
      topic: "trial-",
      group: "trial-",
      transactionalId: "trial-",
    }),
    ...grant("bob", ["write"], { topic: "other" }),
    ...grant("bob", ["describe"], { topic: "trial-" }),
  ]);
  return secured;
}

async function runCases(
  client: LoginClient,
  cases: readonly Case[],
  { secured, keys }: { secured: SecuredBroker; keys: TestKeys },
): Promise<void> {
  const trials = cases.map((one, index): LoginTrial => ({
    name: `trial-${client.name}-${index}`,
    address: secured.addresses[one.mechanism === "SSL" ? "SSL" : "SASL_SSL"],
    mechanism: "SCRAM-SHA-512",
    user: "alice",
    secret: PASSWORD,
    caFile: keys.fileOf("ca.crt"),
    identityFile: keys.fileOf("alice.pem"),
    count: 1,
    ...one,
  }));
  await secured.kafka.admin().createTopics(trials.map(({ name }) => ({ name })));
  // @platformatic/kafka sends the broker-only AddPartitionsToTxn versions, which need
  // ClusterAction.
  const extraAcls =
    client.name === "platformatic"
      ? grant("alice", ["clusterAction"], { cluster: "kafka-cluster" })
      : [];
  await secured.kafka.admin().createAcls(extraAcls);
  const outcomes = await client.run(trials);
  await secured.kafka.admin().deleteAcls(extraAcls);
  const mismatches = cases.flatMap(({ outcome }, index) =>
    outcome.test(outcomes[index] ?? "") ? [] : [`${trials[index]!.name}: ${outcomes[index]}`],
  );
  assert.deepEqual(mismatches, []);
}

async function checkRawSaslTokens({ addresses }: SecuredBroker): Promise<void> {
  for (const password of [PASSWORD, "guess"]) {
    using connection = await WireConnection.open(loopbackAddressOf(addresses.SASL_PLAINTEXT));
    await connection.response(saslHandshakeCall, 0, { mechanism: "PLAIN" });
    const message = Buffer.from(`\0alice\0${password}`);
    connection.send(Buffer.concat([Buffer.of(0, 0, 0, message.length), message]));
    assert.equal((await connection.frame())?.length, password === PASSWORD ? 0 : undefined);
    const metadata = await connection.tryRequest(calls.metadata, 8, { topics: [] });
    assert.equal(metadata !== undefined, password === PASSWORD);
  }
}

async function checkReauthUnderLoad(
  clients: readonly LoginClient[],
  keys: TestKeys,
): Promise<void> {
  const audit = keys.fileOf("audit.jsonl");
  await using secured = await start(keys, {
    "connections.max.reauth.ms": "5000",
    "naru.audit.file": audit,
  });
  const renewals = setInterval(() => void keys.renewServer(), 7_000);
  const reauthClients = clients.filter(({ isKcat }) => isKcat !== true);
  await Promise.all(
    reauthClients.map((client) =>
      runCases(client, [{ count: 600, outcome: /^ok$/ }], { secured, keys }),
    ),
  ).finally(() => clearInterval(renewals));
  assert.ok(fs.readFileSync(audit, "utf8").split('"login"').length > 12 * reauthClients.length);
  assert.doesNotMatch(secured.broker.output(), /is keeping its current certificates/);
}
