import {
  camelCase,
  ConfigError,
  readOptions,
  type ConfigOptions,
  type ConfigProblem,
} from "@naru/config";
import type { TlsOptions } from "@naru/runtime";
import type { SaslOptions } from "../sasl/sasl-options.ts";
import { parseJaasConfig, type LoginModule } from "./jaas-config.ts";
import { oauthConfigs } from "./oauth-configs.ts";
import { saslConfigs } from "./sasl-configs.ts";
import { StoreReader, type ReadFile } from "./stores.ts";
import { tlsConfigs } from "./tls-configs.ts";

/** Kafka's keys of TLS and SASL, the same for producers, consumers and admin clients. */
export const securityConfigs = { ...tlsConfigs, ...saslConfigs, ...oauthConfigs } as const;

const names = new Set(Object.keys(securityConfigs).map(camelCase));

type SecurityConfigOptions = ConfigOptions<typeof securityConfigs>;

/** The security options of a connection; undefined means off. */
export interface SecurityOptions {
  readonly tls: TlsOptions | undefined;
  readonly sasl: SaslOptions | undefined;
}

/**
 * Turns the settings of a Java client into the options of a connection. Other settings among them
 * are ignored. Throws a ConfigError that names all errors, unreadable files included.
 */
export function securityOptions(
  options: SecurityConfigOptions,
  readFile: ReadFile,
): SecurityOptions {
  const own = Object.entries(options).filter(([name]) => names.has(name));
  const { values } = readOptions(securityConfigs, Object.fromEntries(own), {
    place: "security settings",
  });
  const protocol = values.securityProtocol.toUpperCase();
  const problems: ConfigProblem[] = [];
  const stores = new StoreReader(readFile, problems);
  const tls = protocol.endsWith("SSL") ? tlsOptions(values, stores) : undefined;
  const sasl = protocol.startsWith("SASL") ? saslOptions(values, problems) : undefined;
  if (problems.length > 0) throw new ConfigError(problems);
  return { tls, sasl };
}

type Values = ReturnType<typeof readOptions<typeof securityConfigs>>["values"];

function tlsOptions(values: Values, stores: StoreReader): TlsOptions {
  stores.checkTypes({ keystore: values.sslKeystoreType, truststore: values.sslTruststoreType });
  const versions = values.sslEnabledProtocols;
  return {
    ca: values.sslTruststoreCertificates ?? stores.trustStore(values.sslTruststoreLocation),
    ...(values.sslKeystoreKey === null
      ? stores.keyStore(values.sslKeystoreLocation, {
          storePassword: values.sslKeystorePassword,
          keyPassword: values.sslKeyPassword,
        })
      : {
          key: values.sslKeystoreKey,
          cert: values.sslKeystoreCertificateChain ?? undefined,
          passphrase: values.sslKeyPassword ?? undefined,
        }),
    checksServerName: values.sslEndpointIdentificationAlgorithm !== "",
    minVersion: versions.includes("TLSv1.2") ? "TLSv1.2" : "TLSv1.3",
    maxVersion: versions.includes("TLSv1.3") ? "TLSv1.3" : "TLSv1.2",
  };
}

/** The alternative to mechanisms that need more than a file. */
const wayOut = {
  GSSAPI: " (Kerberos), which is Kafka's default and not served. Set PLAIN or SCRAM-SHA-512.",
  OAUTHBEARER: ", which takes its tokens from a function. Give `sasl` one in code.",
  AWS_MSK_IAM: ", which is Java code of Amazon's. Take OAUTHBEARER with a token for it, in code.",
} as const;

function saslOptions(values: Values, problems: ConfigProblem[]): SaslOptions | undefined {
  const mechanism = values.saslMechanism;
  const wrong = (key: string, problem: string): undefined => {
    problems.push({ key, problem: `${key}: ${problem}` });
  };
  if (mechanism === "GSSAPI" || mechanism === "OAUTHBEARER" || mechanism === "AWS_MSK_IAM") {
    return wrong("sasl.mechanism", `found ${mechanism}${wayOut[mechanism]}`);
  }
  const module = parseJaasConfig(values.saslJaasConfig ?? "");
  const [username, password] = ["username", "password"].map((name) => module?.options.get(name));
  if (username !== undefined && password !== undefined) return { mechanism, username, password };
  // The error does not show the value, which has a password in it.
  return wrong("sasl.jaas.config", `${foundIn(module)}, expected ${example(mechanism)}`);
}

function foundIn(module: LoginModule | undefined): string {
  return module === undefined
    ? "found no login module"
    : `found ${module.className} without username or password`;
}

function example(mechanism: string): string {
  const name = mechanism === "PLAIN" ? "plain.Plain" : "scram.Scram";
  const module = `org.apache.kafka.common.security.${name}LoginModule`;
  return `${module} required username="..." password="...";`;
}
