import {
  advise,
  messageOf,
  silentLogger,
  type Logger,
  type Runtime,
  type TlsServer,
  type TlsServerOptions,
} from "@naru/runtime";
import { dateAt, verifyStores } from "@naru/runtime/node";
import type { BrokerConfig } from "../../config/broker-config.ts";
import type { ListenerTls } from "../../network/listener-security.ts";
import { subjectOf } from "../../security/distinguished-name.ts";
import { principalMapping, type PrincipalMapping } from "../../security/principal-mapping.ts";
import { readTlsSettings, type TlsSettings } from "./tls-settings.ts";

const EXPIRY_WARNING_MS = 14 * 86_400_000;

export interface ListenerCertificatesOptions {
  readonly runtime: Pick<Runtime, "clock" | "crypto" | "disk">;
  readonly logger: Logger;
  readonly listenerName: string;
  readonly clientAuth: TlsServerOptions["clientAuth"];
  /**
   * Whether this is an inter-broker or controller listener, whose stores nodes also connect with.
   */
  readonly isBetweenNodes: boolean;
  /** TLS servers by settings. Shared by a node's listeners, whose settings are often identical. */
  readonly servers: Map<string, TlsServer>;
}

interface LoadedCertificates {
  readonly settings: TlsSettings;
  readonly server: TlsServer;
}

/** The key store and trust store of one listener, which can be reloaded at runtime. */
export class ListenerCertificates implements ListenerTls {
  readonly #options: ListenerCertificatesOptions;
  readonly #mapping: PrincipalMapping;
  #loaded: LoadedCertificates;
  #lastError: string | undefined;
  #chainProblems: readonly string[] = [];

  /** Throws if the listener's TLS configuration is invalid. */
  constructor(options: ListenerCertificatesOptions, config: BrokerConfig) {
    this.#options = options;
    try {
      this.#mapping = principalMapping(config.sslPrincipalMappingRules);
    } catch (cause) {
      throw new Error(`ssl.principal.mapping.rules: ${messageOf(cause)}.`, { cause });
    }
    this.#loaded = this.#load(config);
    const validityProblem = this.#validityProblem(this.server);
    if (validityProblem !== undefined)
      options.logger.error(
        `Listener ${options.listenerName}: ${validityProblem} Clients will reject it.`,
      );
    this.#warnAboutChain();
  }

  get server(): TlsServer {
    return this.#loaded.server;
  }

  /** The current TLS settings, used for connections to other nodes. */
  get settings(): TlsSettings {
    return this.#loaded.settings;
  }

  userOf(certificate: Uint8Array): string {
    const name = subjectOf(certificate);
    const user = this.#mapping(name) ?? "";
    if (user === "")
      throw new Error(`no rule of ssl.principal.mapping.rules names a user for '${name}'`);
    return user;
  }

  /** Loads the stores of a configuration into an independent instance. Throws if that fails. */
  fork(config: BrokerConfig): ListenerCertificates {
    const options = { ...this.#options, logger: silentLogger, servers: new Map() };
    return new ListenerCertificates(options, config);
  }

  /** Reloads the stores, and applies them if they are valid. Open connections are unaffected. */
  reload(config: BrokerConfig): void {
    const { logger, listenerName } = this.#options;
    try {
      const next = this.loadReplacement(config);
      if (next.server !== this.server)
        logger.info(`Listener ${listenerName} loaded new certificates.`);
      this.#warnIfChainIsLost(next.server);
      this.#loaded = next;
      this.#lastError = undefined;
    } catch (error) {
      const message = messageOf(error);
      if (message !== this.#lastError)
        logger.error(`Listener ${listenerName} is keeping its current certificates: ${message}`);
      this.#lastError = message;
    }

    this.#warnAboutChain();
  }

  /** Loads the stores of a configuration. Throws if they may not replace the current ones. */
  loadReplacement(config: BrokerConfig): LoadedCertificates {
    const next = this.#load(config);
    const [before, after] = [this.server, next.server];
    if (after === before) return next;

    if (next.settings.ca !== this.settings.ca) verifyStores({ ca: next.settings.ca });
    const validityProblem = this.#validityProblem(after);
    if (validityProblem !== undefined) throw new Error(validityProblem);
    if (!config.sslAllowDnChanges && after.subject !== before.subject) {
      throw new Error(
        `found a certificate of ${after.subject}, expected ${before.subject} (ssl.allow.dn.changes).`,
      );
    }
    const missingNames = before.alternativeNames.filter(
      (name) => !after.alternativeNames.includes(name),
    );
    if (!config.sslAllowSanChanges && missingNames.length > 0) {
      throw new Error(
        `found a certificate without the names ${missingNames.join(", ")} (ssl.allow.san.changes).`,
      );
    }
    if (
      this.#options.isBetweenNodes &&
      before.trustsItself() === true &&
      after.trustsItself() === false
    ) {
      throw new Error(
        "the certificate's CA is not in the truststore, so nodes would reject each other. Include " +
          "any intermediate certificates in the keystore. If the CA has changed, add " +
          "the new CA to the truststore first, and remove the old CA last.",
      );
    }
    return next;
  }

  /** Only warns, because the new certificate may need no intermediate. */
  #warnIfChainIsLost(next: TlsServer): void {
    const { logger, listenerName } = this.#options;
    const [issuer] = this.server.issuers ?? [];
    if (issuer === undefined || next.issuers?.length !== 0 || next.trustsItself() === true) return;

    advise(
      { logger },
      "NARU_CERTIFICATE_CHAIN",
      `Listener ${listenerName}: the new keystore has no chain certificates, but the previous ` +
        `one had ${issuer.subject}. If an intermediate CA issued the certificate, add the ` +
        "intermediate to the keystore, or clients that trust only the root cannot connect.",
    );
  }

  /** Only warns, because clients may have another path to a root, as with cross-signed CAs. */
  #warnAboutChain(): void {
    const { runtime, logger, listenerName } = this.#options;
    const nowMs = runtime.clock.nowMs();
    const problems = (this.server.issuers ?? []).flatMap(({ subject, validFromMs, validToMs }) => {
      if (nowMs < validFromMs)
        return `${subject} is not valid before ${dateAt(validFromMs).toISOString()}`;
      if (nowMs > validToMs) return `${subject} expired at ${dateAt(validToMs).toISOString()}`;
      if (nowMs > validToMs - EXPIRY_WARNING_MS)
        return `${subject} expires at ${dateAt(validToMs).toISOString()}`;
      return [];
    });

    for (const problem of problems.filter((each) => !this.#chainProblems.includes(each))) {
      logger.warn(
        `Listener ${listenerName}: the chain certificate ${problem}. Clients that depend on it ` +
          "cannot connect while it is invalid. Replace it in the keystore.",
      );
    }
    this.#chainProblems = problems;
  }

  #validityProblem({ validFromMs, validToMs }: TlsServer): string | undefined {
    const nowMs = this.#options.runtime.clock.nowMs();
    if (nowMs >= validFromMs && nowMs <= validToMs) return undefined;
    const [from, to] = [validFromMs, validToMs].map((ms) => dateAt(ms).toISOString());
    return `the certificate is valid only from ${from} to ${to}.`;
  }

  #load(config: BrokerConfig): LoadedCertificates {
    const { runtime, clientAuth, servers } = this.#options;
    const settings = readTlsSettings(config, runtime.disk);
    if (settings.key === undefined && settings.pfx === undefined) {
      throw new Error("found no key, expected ssl.keystore.location or ssl.keystore.key.");
    }
    if (clientAuth !== "none" && settings.ca === undefined) {
      throw new Error(
        `ssl.client.auth is ${clientAuth} but there is no truststore, so any publicly trusted ` +
          "certificate would be accepted. Set ssl.truststore.location.",
      );
    }

    const options = { ...settings, clientAuth };
    const id = JSON.stringify(options);

    try {
      const server = servers.get(id) ?? runtime.crypto.tlsServer(options);
      servers.set(id, server);
      return { settings, server };
    } catch (cause) {
      const { code } = cause as { code?: unknown };
      if (code === "UNSUPPORTED_RUNTIME") throw cause;

      // Java 8 encrypts PKCS#12 with RC2, which OpenSSL 3 no longer reads.
      const usesLegacyCipher = code === "ERR_CRYPTO_UNSUPPORTED_OPERATION";
      const expected = usesLegacyCipher
        ? `a newer cipher (keytool -importkeystore -srckeystore ${config.sslKeystoreLocation} -destkeystore new.p12)`
        : "a certificate with its key, and the right password";
      throw new Error(
        `the keystore or truststore cannot be used, expected ${expected}: ${messageOf(cause)}.`,
        {
          cause,
        },
      );
    }
  }
}
