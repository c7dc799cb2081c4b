import { quoteArgument } from "../shell.ts";

/** The settings that a client needs to authenticate. */
export interface ClientLogin {
  readonly servers: readonly string[];
  readonly hasTls: boolean;
  /** The CA certificate as PEM, or undefined for the system's certificate authorities. */
  readonly ca: string | undefined;
  readonly mechanism: string;
  readonly user: string;
  readonly password: string | undefined;
}

const quote = (value: unknown): string => JSON.stringify(value);

/** The authentication settings for each client, ready to paste. */
export const clientSnippets = {
  java: (login) => {
    const { servers, ca, mechanism, user, password = "PASSWORD" } = login;
    const module = "org.apache.kafka.common.security.scram.ScramLoginModule";
    return Object.entries({
      "bootstrap.servers": servers.join(),
      "security.protocol": protocolOf(login),
      "sasl.mechanism": mechanism,
      "sasl.jaas.config": `${module} required username=${quote(user)} password=${quote(password)};`,
      ...(ca === undefined
        ? {}
        : { "ssl.truststore.type": "PEM", "ssl.truststore.certificates": ca }),
    }).map(([key, value]) => `${key}=${escapePropertyValue(value)}`);
  },
  kafkajs: (login) =>
    javaScript(`brokers: ${quote(login.servers)}`, {
      ...login,
      mechanism: login.mechanism.toLowerCase(),
    }),
  naru: (login) => javaScript(`bootstrapServers: ${quote(login.servers.join())}`, login),
  python: (login) => [
    "import os",
    "",
    "config = {  # for confluent_kafka.Producer and Consumer",
    ...librdkafka(login).map(
      ([key, value]) =>
        `    "${key}": ${value === undefined ? 'os.environ["KAFKA_PASSWORD"]' : quote(value)},`,
    ),
    "}",
  ],
  kcat: (login) => [
    "kcat \\",
    ...librdkafka(login).map(
      ([key, value]) =>
        `  -X ${key}=${value === undefined ? '"$KAFKA_PASSWORD"' : quoteArgument(value, "posix")} \\`,
    ),
    "  -L",
  ],
} as const satisfies Record<string, (login: ClientLogin) => string[]>;

/** Escapes a value for a properties file, which Java reads as ISO 8859-1. */
export function escapePropertyValue(text: string): string {
  return text
    .replaceAll("\\", "\\\\")
    .replaceAll("\n", "\\n")
    .replaceAll(/[^ -~]/g, (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, "0")}`);
}

function protocolOf({ hasTls }: ClientLogin): string {
  return hasTls ? "SASL_SSL" : "SASL_PLAINTEXT";
}

function javaScript(
  addressOption: string,
  { hasTls, ca, mechanism, user, password }: ClientLogin,
): string[] {
  const secret = password === undefined ? "process.env.KAFKA_PASSWORD" : quote(password);
  return [
    "const kafka = new Kafka({",
    `  ${addressOption},`,
    `  sasl: { mechanism: "${mechanism}", username: ${quote(user)}, password: ${secret} },`,
    `  ssl: ${ca === undefined ? hasTls : `{ ca: ${quote(ca)} }`},`,
    "});",
  ];
}

function librdkafka(login: ClientLogin): [key: string, value: string | undefined][] {
  return Object.entries({
    "bootstrap.servers": login.servers.join(),
    "security.protocol": protocolOf(login),
    "sasl.mechanism": login.mechanism,
    "sasl.username": login.user,
    "sasl.password": login.password,
    ...(login.ca === undefined ? {} : { "ssl.ca.pem": login.ca }),
  });
}
