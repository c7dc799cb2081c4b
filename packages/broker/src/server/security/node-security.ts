import { ConfigError, wrongValue } from "@naru/config";
import { advise, messageOf, type Disk, type Logger, type Runtime, type Timer } from "@naru/runtime";
import { appendToFile } from "@naru/runtime/node";
import type { BrokerConfig } from "../../config/broker-config.ts";
import {
  listenerConfigBase,
  type BrokerConfigLayers,
  type ConfigTexts,
} from "../../config/config-layers.ts";
import { isAuthenticationKey } from "../../config/listener-config.ts";
import type { ParsedBrokerConfig } from "../../config/parse-broker-config.ts";
import type { ControllerChannel } from "../../controller/controller-channel.ts";
import { replaceFile } from "../../log/checkpoint-file.ts";
import { configResourceTypes } from "../../metadata/configs-image.ts";
import type { MetadataDelta } from "../../metadata/metadata-delta.ts";
import { emptyImage } from "../../metadata/metadata-image.ts";
import type { ListenerSecurity } from "../../network/listener-security.ts";
import type { ServerSecurity } from "../../network/socket-server.ts";
import { fullAccess, type Access } from "../../security/access.ts";
import type { ClientAddress } from "../../security/added-loopback.ts";
import { Authorizer } from "../../security/authorizer.ts";
import { ClientQuotas } from "../../security/client-quotas.ts";
import type { AuditedChange, ChangeAuthor } from "../../security/guard.ts";
import { AuditLog, type AuditLogOptions } from "./audit-log.ts";
import { SecuredListeners } from "./secured-listeners.ts";
import type { NodeMetrics } from "../../metrics/node-metrics.ts";

export interface NodeSecurityOptions {
  /** Its disk must hold the key and trust stores, even if the data is kept in memory. */
  readonly runtime: Runtime;
  readonly logger: Logger;
  readonly settings: ParsedBrokerConfig;
  readonly metrics?: NodeMetrics | undefined;
}

/** The only supported value of `authorizer.class.name`. */
export const STANDARD_AUTHORIZER = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";

/** Holds the key for the fake SCRAM salts of unknown users. Apache Kafka ignores the file. */
const DECOY_KEY_FILE = "naru-scram.key";
const DECOY_KEY_BYTES = 32;
const STORE_CHECK_MS = 10_000;

/**
 * A node's authentication, authorization, quotas and audit log. They are built from its
 * configuration and updated from the metadata.
 */
export class NodeSecurity implements ServerSecurity {
  readonly quotas: ClientQuotas;
  readonly listeners: SecuredListeners;
  readonly audit: AuditLog;
  readonly #options: NodeSecurityOptions;
  readonly #authorizer: Authorizer | undefined;
  readonly #watchers: (() => void)[] = [];
  #image = emptyImage;
  #decoyKey: Uint8Array = new Uint8Array(DECOY_KEY_BYTES);
  #storeCheck: Timer | undefined;

  /** Throws a ConfigError for unsupported settings, instead of falling back to weaker security. */
  constructor(options: NodeSecurityOptions) {
    this.#options = options;
    const { runtime, logger, settings } = options;
    const { clock, crypto } = runtime;
    const { config } = settings;

    this.audit = new AuditLog({ clock, logger, append: auditFileOf(config) });
    this.#authorizer = authorizerOf(options, this.audit);
    this.quotas = new ClientQuotas({
      clients: {
        sampleCount: config.quotaWindowNum,
        sampleMs: config.quotaWindowSizeSeconds * 1_000,
      },
      mutations: {
        sampleCount: config.controllerQuotaWindowNum,
        sampleMs: config.controllerQuotaWindowSizeSeconds * 1_000,
      },
    });

    this.listeners = new SecuredListeners({
      runtime,
      settings,
      saslContext: {
        clock,
        crypto,
        logger,
        random: runtime.random.fork("logins"),
        credentials: () => this.#image.scramCredentials,
        decoyKey: () => this.#decoyKey,
      },
      report: (login) => {
        this.audit.recordAuthentication(login);
        options.metrics?.listeners.recordAuthentication(login);
      },
    });

    options.metrics?.certificates.processes.set("naru", this.listeners.certificates);
  }

  get hasAuditFile(): boolean {
    return this.#options.settings.config.naruAuditFile !== null;
  }

  get hasAuthorizer(): boolean {
    return this.#authorizer !== undefined;
  }

  /** Subscribes to the cluster's users, ACLs and quotas. Call it before a listener opens. */
  async start(
    controller: Pick<ControllerChannel, "subscribe">,
    directory: { readonly disk: Disk; readonly path: string },
  ): Promise<void> {
    if (this.listeners.hasScram)
      this.#decoyKey = await this.#readDecoyKey(
        directory.disk,
        `${directory.path}/${DECOY_KEY_FILE}`,
      );
    controller.subscribe((delta) => this.#applyDelta(delta));
    if (this.listeners.hasTls) this.#watchStores();
    this.#warnOfUnusedUsers();

    const names = [...this.layers.broker.keys(), ...this.layers.clusterDefault.keys()];
    for (const name of names.filter((key) => isAuthenticationKey(listenerConfigBase(key) ?? key))) {
      advise(
        this.#options,
        "NARU_CONFIGURATION",
        `${name} has a dynamic value, which Naru ignores. Set it in the configuration file.`,
      );
    }
  }

  /** A node that has ACLs gets another warning. */
  #warnOfUnusedUsers(): void {
    const { scramCredentials, acls } = this.#image;
    const isBroker = this.#options.settings.config.processRoles.includes("broker");
    const isOpen = isBroker && !this.hasAuthorizer && !this.listeners.hasScram;
    if (!isOpen || scramCredentials.size === 0 || acls.size > 0) return;

    advise(
      this.#options,
      "NARU_ACLS_NOT_ENFORCED",
      "The cluster has SCRAM users, but no listener of this broker uses SCRAM. To authenticate " +
        "them, start with --secure or the previous security settings.",
    );
  }

  close(): void {
    this.#storeCheck?.cancel();
    this.audit.close();
  }

  accessOf(principal: string, address: ClientAddress): Access {
    return this.#authorizer?.accessOf(principal, address) ?? fullAccess;
  }

  auditChanges(author: ChangeAuthor, changes: Iterable<AuditedChange>): void {
    this.audit.recordChanges(author, changes);
  }

  ofListener(name: string): ListenerSecurity | undefined {
    return this.listeners.of(name);
  }

  onChanged(callback: () => void): void {
    this.#watchers.push(callback);
  }

  /**
   * Validates the stores that a request sets. Also reloads the current stores, because in Kafka
   * setting a key to its existing value signals that the file has changed.
   */
  checkStores(layers: BrokerConfigLayers, listenerName: string): string | undefined {
    const problem = this.listeners.storeProblem(layers, listenerName);
    if (problem === undefined) this.listeners.reload(this.layers);
    return problem;
  }

  /** The static and dynamic configuration of this node. */
  get layers(): BrokerConfigLayers {
    const { config, layers } = this.#options.settings;
    const valuesOf = (name: string): ConfigTexts =>
      this.#image.configs.of(configResourceTypes.BROKER, name);
    return {
      staticConfig: layers.staticConfig,
      clusterDefault: valuesOf(""),
      broker: valuesOf(String(config.nodeId)),
    };
  }

  #applyDelta({ image, configs }: MetadataDelta): void {
    const hasChanged =
      image.scramCredentials !== this.#image.scramCredentials ||
      image.clientQuotas !== this.#image.clientQuotas;
    this.#image = image;
    this.#authorizer?.updateAcls(image.acls);
    this.quotas.updateImage(image.clientQuotas);
    if (hasChanged) for (const watcher of this.#watchers) watcher();
    if (configs.some(({ type }) => type === configResourceTypes.BROKER))
      this.listeners.reload(this.layers);
  }

  /**
   * Polls the stores' contents, not their mtimes, as a mounted secret changes by a symlink swap.
   */
  #watchStores(): void {
    this.#storeCheck = this.#options.runtime.clock.schedule(STORE_CHECK_MS, () => {
      this.listeners.reload(this.layers);
      this.#watchStores();
    });
  }

  /** The key is persisted, because a salt that changed on restart would reveal an unknown user. */
  async #readDecoyKey(disk: Disk, path: string): Promise<Uint8Array> {
    if (disk.stat(path)?.bytes === DECOY_KEY_BYTES) return disk.readWhole(path, DECOY_KEY_BYTES);
    const key = this.#options.runtime.random.fork("decoy").bytes(new Uint8Array(DECOY_KEY_BYTES));
    await replaceFile(disk, path, key);
    return key;
  }
}

function authorizerOf(
  { settings: { config }, logger }: NodeSecurityOptions,
  audit: AuditLog,
): Authorizer | undefined {
  const name = config.authorizerClassName;
  const superUsers = config.superUsers
    .split(";")
    .map((user) => user.trim())
    .filter((user) => user !== "");
  if (name === "") {
    if (superUsers.length > 0)
      advise(
        { logger },
        "NARU_ACLS_NOT_ENFORCED",
        "super.users is set without authorizer.class.name, so ACLs are not enforced and all users have full access.",
      );
    return undefined;
  }

  const problems = superUsers
    .filter((user) => !user.includes(":"))
    .map((value) => wrongValue({ key: "super.users", value, rule: "User:NAME" }));
  if (name !== STANDARD_AUTHORIZER) {
    problems.push(
      wrongValue({ key: "authorizer.class.name", value: name, rule: STANDARD_AUTHORIZER }),
    );
  }
  if (problems.length > 0) throw new ConfigError(problems);

  return new Authorizer({
    superUsers: new Set(superUsers),
    allowsWithoutAcl: config.allowEveryoneIfNoAclFound,
    onDenial: (refusal) => audit.recordDenial(refusal),
  });
}

function auditFileOf({ naruAuditFile: path }: BrokerConfig): AuditLogOptions["append"] {
  if (path === null) return undefined;
  try {
    appendToFile(path, "");
  } catch (cause) {
    const problem = `naru.audit.file cannot be written: ${messageOf(cause)}.`;
    throw new ConfigError([{ key: "naru.audit.file", problem }], { cause });
  }
  return (text) => appendToFile(path, text);
}
