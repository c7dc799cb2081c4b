import {
  camelCase,
  ConfigError,
  readOptions,
  type ConfigOptions,
  type ConfigProblem,
} from "@naru/config";
import type { TlsOptions } from "@naru/runtime";
import type { SaslOptions } from "../sasl/sasl-options.ts";
import { saslLogin } from "./sasl-login.ts";
import { securityConfigs, type SecurityValues } from "./security-configs.ts";
import { loadStore } from "./store-reload.ts";
import { pemBytes, StoreReader, withPemBytes, type ReadFile } from "./stores.ts";

const names = new Set(Object.keys(securityConfigs).map(camelCase));

type SecurityConfigOptions = ConfigOptions<typeof securityConfigs>;

/** The security options of a connection. Undefined disables TLS or SASL. */
export interface SecurityOptions {
  readonly tls: TlsOptions | undefined;
  readonly sasl: SaslOptions | undefined;
}

/**
 * Converts the security settings of a Java client to connection options, and ignores other
 * settings. Throws a ConfigError that lists all errors, including unreadable files. Each new
 * connection calls `readFile` again, to detect a replaced store.
 */
export function securityOptions(
  options: SecurityConfigOptions,
  readFile: ReadFile,
  warn: (message: string) => void = () => {},
): SecurityOptions {
  const securityEntries = Object.entries(options).filter(([name]) => names.has(name));
  const { values } = readOptions(securityConfigs, Object.fromEntries(securityEntries), {
    place: "security settings",
  });
  const protocol = values.securityProtocol.toUpperCase();

  const problems: ConfigProblem[] = [];
  const tls = protocol.endsWith("SSL") ? tlsOptions(values, readFile, problems) : undefined;

  let sasl: SaslOptions | undefined;
  try {
    if (protocol.startsWith("SASL")) sasl = saslLogin(values, warn);
    else if (values.saslJaasConfig !== null) {
      warn(`sasl.jaas.config is ignored, because security.protocol is ${protocol}.`);
    }
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    problems.push(...error.problems);
  }

  if (problems.length > 0) throw new ConfigError(problems);
  return { tls, sasl };
}

function tlsOptions(
  values: SecurityValues,
  readFile: ReadFile,
  problems: ConfigProblem[],
): TlsOptions {
  const types = { keystore: values.sslKeystoreType, truststore: values.sslTruststoreType };
  new StoreReader(readFile, problems).checkTypes(types);

  const versions = values.sslEnabledProtocols;
  return {
    ...loadStore({ readFile, parse: (reader) => trustStoreOf(values, reader) }, problems),
    ...loadStore({ readFile, parse: (reader) => keyStoreOf(values, reader) }, problems),
    checksServerName: values.sslEndpointIdentificationAlgorithm !== "",
    minVersion: versions.includes("TLSv1.2") ? "TLSv1.2" : "TLSv1.3",
    maxVersion: versions.includes("TLSv1.3") ? "TLSv1.3" : "TLSv1.2",
  };
}

function trustStoreOf(values: SecurityValues, reader: StoreReader): TlsOptions {
  const ca = reader.authorities({
    location: values.sslTruststoreLocation,
    password: values.sslTruststorePassword,
    certificates: values.sslTruststoreCertificates,
  });
  return { ca: values.sslTruststoreCertificates === null ? pemBytes(ca) : ca };
}

function keyStoreOf(values: SecurityValues, reader: StoreReader): TlsOptions {
  const identity = reader.identity({
    location: values.sslKeystoreLocation,
    password: values.sslKeystorePassword,
    key: values.sslKeystoreKey,
    keyPassword: values.sslKeyPassword,
    chain: values.sslKeystoreCertificateChain,
  });
  return values.sslKeystoreKey === null ? withPemBytes(identity) : identity;
}
