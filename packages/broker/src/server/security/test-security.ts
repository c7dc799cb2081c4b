import type { ConfigEntry } from "@naru/config";
import { randomUuid } from "@naru/protocol";
import type { Random } from "@naru/runtime";
import type { Acl } from "../../metadata/acls-image.ts";
import {
  aclOperations,
  CLUSTER_NAME,
  patternTypes,
  permissionTypes,
  resourceTypes,
  type AclOperation,
} from "../../security/acl-codes.ts";
import { javaAddress } from "../../security/addresses.ts";
import { STANDARD_AUTHORIZER } from "./node-security.ts";
import { loginModules } from "./sasl-mechanisms.ts";

/**
 * Users and ACLs for a test. Clients authenticate without TLS, using PLAIN, SCRAM-SHA-256 or
 * SCRAM-SHA-512.
 */
export interface TestSecurity {
  /** Passwords by user name. */
  readonly users?: Readonly<Record<string, string>> | undefined;
  /** ACL rules. Operations that no rule allows are denied. */
  readonly acls?: readonly TestAcl[] | undefined;
  /** Password of the superuser. Must be the same on all nodes of a cluster. Default: random. */
  readonly superuserPassword?: string | undefined;
}

/** An ACL rule for one or more resources. `"orders-*"` matches a prefix and `"*"` matches all. */
export interface TestAcl {
  /** User name, or `"*"` for all users. */
  readonly user: string;
  readonly allow?: readonly AclOperation[];
  readonly deny?: readonly AclOperation[];
  readonly topic?: string;
  readonly group?: string;
  readonly transactionalId?: string;
  readonly cluster?: boolean;
  /** IP address that the rule applies to. Default: all addresses. */
  readonly host?: string;
}

/**
 * Settings for KafkaJS's `new Kafka()`. `sasl` is set if the broker was started with `security`.
 */
export interface ClientSettings {
  readonly brokers: string[];
  readonly sasl?: ({ readonly mechanism: "plain" } | { readonly mechanism: "scram-sha-256" }) &
    Credentials;
}

/** Options for `new Kafka()` in Naru's client. */
export interface ClientOptions {
  readonly bootstrapServers: string;
  readonly sasl?: { readonly mechanism: "PLAIN" | "SCRAM-SHA-256" } & Credentials;
}

interface Credentials {
  readonly username: string;
  readonly password: string;
}

const SUPERUSER = "naru-superuser";

/** Returns the settings with a random superuser password, unless one is already set. */
export function withSuperuser(
  security: TestSecurity | undefined,
  random: Random,
): TestSecurity | undefined {
  return (
    security && { ...security, superuserPassword: security.superuserPassword ?? randomUuid(random) }
  );
}

/**
 * Returns the configuration entries that enable authentication and ACLs. Nodes authenticate to each
 * other as the superuser.
 */
export function testSecurityEntries({
  users,
  superuserPassword = "",
}: TestSecurity): ConfigEntry[] {
  const quote = (text: string): string => `"${text.replaceAll(/["\\]/g, "\\$&")}"`;
  const userEntries = Object.entries({ ...users, [SUPERUSER]: superuserPassword }).map(
    ([name, password]) => `${quote(`user_${name}`)}=${quote(password)}`,
  );
  const credentials = `username="${SUPERUSER}" password=${quote(superuserPassword)}`;

  return Object.entries({
    "listener.security.protocol.map": "PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:SASL_PLAINTEXT",
    "sasl.enabled.mechanisms": "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512",
    "sasl.mechanism.inter.broker.protocol": "PLAIN",
    "sasl.mechanism.controller.protocol": "PLAIN",
    "sasl.jaas.config": `${loginModules.plain} required ${credentials} ${userEntries.join(" ")};`,
    "connection.failed.authentication.delay.ms": "0",
    "authorizer.class.name": STANDARD_AUTHORIZER,
    "super.users": `User:${SUPERUSER}`,
  }).map(([key, value]) => ({ key, value, source: "security" }));
}

/** Returns Naru client options for a user, or for the superuser if no user is given. */
export function clientOptionsOf(
  bootstrapServers: string,
  security: TestSecurity | undefined,
  user?: string,
): ClientOptions {
  if (user === undefined) {
    const password = security?.superuserPassword;
    if (password === undefined) return { bootstrapServers };
    return { bootstrapServers, sasl: { mechanism: "PLAIN", username: SUPERUSER, password } };
  }
  const users = new Map(Object.entries(security?.users ?? {}));
  const password = users.get(user);
  if (password === undefined) {
    throw new TypeError(
      `found the user '${user}', expected one of security.users: [${[...users.keys()].join(", ")}].`,
    );
  }
  return { bootstrapServers, sasl: { mechanism: "SCRAM-SHA-256", username: user, password } };
}

/** Converts Naru client options to KafkaJS client settings. */
export function clientSettingsOf({ bootstrapServers, sasl }: ClientOptions): ClientSettings {
  const brokers = bootstrapServers.split(",");
  if (sasl === undefined) return { brokers };
  return {
    brokers,
    sasl:
      sasl.mechanism === "PLAIN"
        ? { ...sasl, mechanism: "plain" }
        : { ...sasl, mechanism: "scram-sha-256" },
  };
}

/** Expands a test rule into ACLs. Throws a TypeError if the rule produces none. */
export function aclsOf(rule: TestAcl): Acl[] {
  const { user, allow = [], deny = [], host = "*" } = rule;
  const resources = [
    [resourceTypes.TOPIC, rule.topic],
    [resourceTypes.GROUP, rule.group],
    [resourceTypes.TRANSACTIONAL_ID, rule.transactionalId],
    [resourceTypes.CLUSTER, rule.cluster === true ? CLUSTER_NAME : undefined],
  ] as const;

  const entries = [
    ...allow.map((name) => ({
      operation: aclOperations[name],
      permissionType: permissionTypes.ALLOW,
    })),
    ...deny.map((name) => ({
      operation: aclOperations[name],
      permissionType: permissionTypes.DENY,
    })),
  ];

  const acls = resources.flatMap(([resourceType, name]) => {
    if (name === undefined) return [];
    const isPrefix = name.length > 1 && name.endsWith("*");
    const pattern = {
      resourceType,
      resourceName: isPrefix ? name.slice(0, -1) : name,
      patternType: isPrefix ? patternTypes.PREFIXED : patternTypes.LITERAL,
    };
    return entries.map((entry) => ({
      ...pattern,
      ...entry,
      principal: `User:${user}`,
      host: javaAddress(host),
    }));
  });

  if (acls.length > 0 && [...allow, ...deny].every((name) => name in aclOperations)) return acls;
  throw new TypeError(
    `security.acls: found ${JSON.stringify(rule)}, expected allow or deny with operations such as ` +
      '"READ", and a topic, group, transactionalId or cluster.',
  );
}
