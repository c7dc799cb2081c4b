import type { ConfigProblem } from "@naru/config";
import { StoreReader } from "@naru/connection";
import { messageOf, type Disk, type Logger, type TlsServerOptions } from "@naru/runtime";
import { isDeepEqual, verifyStores } from "@naru/runtime/node";
import type { BrokerConfig } from "../../config/broker-config.ts";

/** Stores are usually a few kilobytes. A bundle of all public CAs is about 200 KB. */
const STORE_BYTES_MAX = 4 * 1_048_576;
const TLS_13_SUITE = /^TLS_(AES|CHACHA20)_\w+$/;
const TLS_12_SUITE =
  /^TLS_(?:(\w+_\w+)|RSA)_WITH_(?:AES_(128|256)_(?:(GCM)|CBC)_(SHA\d*)|CHACHA20_POLY1305_SHA256)$/;

/** The stores, protocol versions and ciphers of a listener, for both server and client side. */
export type TlsSettings = Omit<TlsServerOptions, "clientAuth">;

/** Reads a listener's `ssl.*` settings and their files. Throws if they are invalid. */
export function readTlsSettings(config: BrokerConfig, disk: Disk): TlsSettings {
  checkOneSource(config);
  const problems: ConfigProblem[] = [];
  const stores = new StoreReader((path) => readStore(disk, path), problems).read(
    {
      type: config.sslKeystoreType,
      location: config.sslKeystoreLocation,
      password: config.sslKeystorePassword,
      key: config.sslKeystoreKey,
      keyPassword: config.sslKeyPassword,
      chain: config.sslKeystoreCertificateChain,
    },
    {
      type: config.sslTruststoreType,
      location: config.sslTruststoreLocation,
      password: config.sslTruststorePassword,
      certificates: config.sslTruststoreCertificates,
    },
  );

  if (problems.length > 0) throw new Error(problems.map(({ problem }) => problem).join(" "));
  return { ...stores, ...protocolOf(config) };
}

/**
 * Reads the settings now, and throws if they are invalid. The returned function reads them again,
 * and returns the last valid ones.
 */
export function reloadingTlsSettings(
  config: BrokerConfig,
  disk: Disk,
  logger: Logger,
): () => TlsSettings {
  let current = readTlsSettings(config, disk);
  let lastError: string | undefined;

  return () => {
    try {
      const next = readTlsSettings(config, disk);
      if (!isDeepEqual(next, current)) {
        verifyStores(next);
        current = next;
      }
      lastError = undefined;
    } catch (error) {
      const message = messageOf(error);
      if (message !== lastError)
        logger.error(`Connections to other nodes keep their current certificates: ${message}`);
      lastError = message;
    }
    return current;
  };
}

/**
 * Rejects two sources for a store, as Kafka does. A global value could override a listener's file.
 */
function checkOneSource(config: BrokerConfig): void {
  if (config.sslTruststoreCertificates !== null && config.sslTruststoreLocation !== null)
    throw new Error("found ssl.truststore.location and ssl.truststore.certificates, expected one.");
  if (config.sslKeystoreKey !== null && config.sslKeystoreLocation !== null)
    throw new Error("found ssl.keystore.location and ssl.keystore.key, expected one.");
  if ((config.sslKeystoreKey === null) !== (config.sslKeystoreCertificateChain === null))
    throw new Error(
      "found one of ssl.keystore.key and ssl.keystore.certificate.chain, expected both.",
    );
}

/** Rejects empty files, because a request could name a pipe or device and block the event loop. */
function readStore(disk: Disk, path: string): Uint8Array {
  const entry = disk.stat(path);
  if (entry === undefined || entry.bytes === 0)
    throw new Error("the file does not exist or is empty.");
  return disk.readWhole(path, STORE_BYTES_MAX);
}

function protocolOf(
  config: BrokerConfig,
): Pick<TlsSettings, "minVersion" | "maxVersion" | "ciphers"> {
  const [enabled, suites] = [config.sslEnabledProtocols, config.sslCipherSuites];
  const supported = [
    ["TLSv1.2", TLS_12_SUITE],
    ["TLSv1.3", TLS_13_SUITE],
  ] as const;
  const unsupported = enabled.find((name) => !supported.some(([version]) => version === name));
  if (unsupported !== undefined)
    throw new Error(
      `ssl.enabled.protocols: found ${unsupported}, expected TLSv1.2 and TLSv1.3 only.`,
    );

  const ciphers = suites.length === 0 ? undefined : suites.map(openSslName).join(":");
  const versions = supported
    .filter(([version]) => enabled.length === 0 || enabled.includes(version))
    .filter(([, pattern]) => suites.length === 0 || suites.some((suite) => pattern.test(suite)))
    .map(([version]) => version);
  if (versions.length === 0)
    throw new Error("ssl.cipher.suites: no suite matches a TLS version in ssl.enabled.protocols.");

  return { minVersion: versions[0], maxVersion: versions.at(-1), ciphers };
}

/** Converts Java's `TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384` to `ECDHE-RSA-AES256-GCM-SHA384`. */
function openSslName(suite: string): string {
  if (TLS_13_SUITE.test(suite)) return suite;
  const [match, exchange, bits, mode, digest] = TLS_12_SUITE.exec(suite) ?? [];
  if (match === undefined)
    throw new Error(
      `ssl.cipher.suites: found ${suite}, expected the Java name of an AES or ChaCha20 cipher suite.`,
    );
  const cipher = bits === undefined ? "CHACHA20-POLY1305" : `AES${bits}`;
  return [exchange?.replace("_", "-"), cipher, mode, digest]
    .filter((part) => part !== undefined)
    .join("-");
}
