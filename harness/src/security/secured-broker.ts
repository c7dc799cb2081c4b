import { Kafka, type AclBinding } from "@naru/client";
import { startKafka } from "../apache-kafka/server.ts";
import { naruCommand } from "../brokers/naru.ts";
import { startBrokerProcess } from "../brokers/broker-process.ts";
import { setFlags } from "../brokers/settings.ts";
import { newDirectory } from "../temp-directories.ts";
import { freePort } from "../ports.ts";
import type { RunningBroker, TargetName } from "../brokers/target.ts";
import type { Address } from "../wire/connection.ts";
import type { TestKeys } from "./test-keys.ts";

/** Contains characters that clients mishandle. SCRAM escapes `,` and `=` only in user names. */
export const PASSWORD = "won,der=land^`<@%*$";
/** A user name that SCRAM must escape. */
export const ESCAPED_USER_NAME = "a,b=c";

const protocols = ["PLAINTEXT", "SASL_PLAINTEXT", "SASL_SSL", "SSL"] as const;
const modules = "org.apache.kafka.common.security";

/** A broker with ACLs and a listener for each protocol. PLAINTEXT clients are superusers. */
export interface SecuredBroker extends AsyncDisposable {
  readonly broker: RunningBroker;
  readonly addresses: Readonly<Record<(typeof protocols)[number], string>>;
  /** A superuser's client. */
  readonly kafka: Kafka;
}

export interface SecuredOptions {
  readonly keys: TestKeys;
  /** Users that can authenticate with `PASSWORD`, by PLAIN or either SCRAM mechanism. */
  readonly users: readonly string[];
  readonly settings?: Readonly<Record<string, string>>;
}

/** Starts Naru or Apache Kafka with the same security configuration. */
export async function startSecured(
  target: TargetName,
  options: SecuredOptions,
): Promise<SecuredBroker> {
  const [port, ...ports] = [await freePort(), await freePort(), await freePort(), await freePort()];
  const controller = `127.0.0.1:${await freePort()}`;
  const endpoints = protocols.map((name, index) => [name, `127.0.0.1:${[port, ...ports][index]}`]);
  const listeners = endpoints.map((endpoint) => endpoint.join("://")).join();
  const settings = {
    listeners: `${listeners},CONTROLLER://${controller}`,
    "advertised.listeners": listeners,
    "controller.quorum.bootstrap.servers": controller,
    ...securitySettings(options),
  };
  const directory = newDirectory(target);
  const args = ["start", "--data-dir", directory, ...setFlags(settings)];
  const broker = await (target === "naru"
    ? startBrokerProcess({ command: naruCommand, args, port, directory })
    : startKafka({ port, directory, settings }));
  const kafka = new Kafka({ bootstrapServers: broker.bootstrap });
  for (const mechanism of ["SCRAM-SHA-256", "SCRAM-SHA-512"] as const) {
    await kafka.admin().alterUserScramCredentials(
      [...options.users, ESCAPED_USER_NAME].map((user) => ({
        user,
        mechanism,
        password: PASSWORD,
      })),
    );
  }
  const addresses = Object.fromEntries(endpoints) as SecuredBroker["addresses"];
  return {
    broker,
    addresses,
    kafka,
    async [Symbol.asyncDispose]() {
      await kafka.close();
      await broker.kill();
    },
  };
}

/** Allows or denies operations to a user. A name that ends with a hyphen is a prefix. */
export function grant(
  user: string,
  operations: readonly AclBinding["operation"][],
  resources: Partial<Record<AclBinding["resourceType"], string>>,
  overrides: Partial<AclBinding> = {},
): AclBinding[] {
  return Object.entries(resources).flatMap(([type, resourceName]) =>
    operations.map((operation) => ({
      resourceType: type as AclBinding["resourceType"],
      resourceName,
      patternType: resourceName.endsWith("-") ? "prefixed" : "literal",
      principal: `User:${user}`,
      host: "*",
      operation,
      permissionType: "allow",
      ...overrides,
    })),
  );
}

function securitySettings({ keys, users, settings }: SecuredOptions): Record<string, string> {
  const scram = `${modules}.scram.ScramLoginModule required;`;
  const plainUsers = users.map((user) => `user_${user}="${PASSWORD}"`).join(" ");
  const jaasConfigs = Object.entries({
    plain: `${modules}.plain.PlainLoginModule required ${plainUsers};`,
    "scram-sha-256": scram,
    "scram-sha-512": scram,
    oauthbearer: `${modules}.oauthbearer.OAuthBearerLoginModule required unsecuredLoginStringClaim_sub="x";`,
  }).flatMap(([mechanism, text]) =>
    ["sasl_plaintext", "sasl_ssl"].map(
      (name) => [`listener.name.${name}.${mechanism}.sasl.jaas.config`, text] as const,
    ),
  );
  return {
    ...keys.settings,
    ...Object.fromEntries(jaasConfigs),
    "listener.security.protocol.map": [
      ...protocols.map((name) => `${name}:${name}`),
      "CONTROLLER:PLAINTEXT",
    ].join(),
    "listener.name.ssl.ssl.client.auth": "required",
    "ssl.principal.mapping.rules": "RULE:CN=(.*)/$1/",
    "sasl.enabled.mechanisms": "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512,OAUTHBEARER",
    "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
    "super.users": "User:ANONYMOUS",
    "offsets.topic.num.partitions": "1",
    "transaction.state.log.num.partitions": "1",
    "group.initial.rebalance.delay.ms": "0",
    ...settings,
  };
}

/** Parses the host and port of a listener address. */
export function loopbackAddressOf(address: string): Address {
  return { host: "127.0.0.1", port: Number(address.split(":")[1]) };
}
