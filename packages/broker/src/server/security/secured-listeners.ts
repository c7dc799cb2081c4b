import { ConfigError, type ConfigProblem } from "@naru/config";
import type { SecurityOptions } from "@naru/connection";
import { advise, messageOf, type Runtime, type TlsServer } from "@naru/runtime";
import type { BrokerConfig } from "../../config/broker-config.ts";
import { isCombinedNode } from "../../config/combined-node.ts";
import { hasRemoteController } from "../../config/config-checks.ts";
import type { BrokerConfigLayers } from "../../config/config-layers.ts";
import { clientAuthOf, listenerOverrides } from "../../config/listener-config.ts";
import type { Endpoint } from "../../config/listeners.ts";
import type { ParsedBrokerConfig } from "../../config/parse-broker-config.ts";
import type {
  ListenerSecurity,
  AuthenticationReport,
  SaslMechanism,
} from "../../network/listener-security.ts";
import { ListenerCertificates } from "./listener-certificates.ts";
import { nodeSaslOptions } from "./node-sasl-options.ts";
import { saslMechanism, type MechanismContext } from "./sasl-mechanisms.ts";
import { reloadingTlsSettings, type TlsSettings } from "./tls-settings.ts";

export interface SecuredListenersOptions {
  /** Its disk must hold the key and trust stores, even if the data is kept in memory. */
  readonly runtime: Runtime;
  readonly settings: ParsedBrokerConfig;
  readonly saslContext: MechanismContext;
  readonly report: (login: AuthenticationReport) => void;
}

/** The TLS and SASL settings of a node's listeners, and of its connections to other nodes. */
export class SecuredListeners {
  /** Returns the options for a connection to another broker, with the current certificates. */
  readonly toBrokers: () => SecurityOptions;
  readonly toControllers: () => SecurityOptions;
  readonly #options: SecuredListenersOptions;
  readonly #listeners = new Map<string, ListenerSecurity>();
  readonly #certificates = new Map<string, ListenerCertificates>();
  readonly #servers = new Map<string, TlsServer>();

  /** Throws a ConfigError that lists every misconfigured listener. */
  constructor(options: SecuredListenersOptions) {
    this.#options = options;
    const { config, listeners } = options.settings;
    const problems: ConfigProblem[] = controllerScramProblems(options.settings);
    const attempt = <Result>(name: string, step: () => Result): Result | undefined => {
      try {
        return step();
      } catch (error) {
        problems.push({ key: "listeners", source: `listener ${name}`, problem: messageOf(error) });
        return undefined;
      }
    };

    for (const endpoint of [...listeners.listeners, ...listeners.controllerListeners]) {
      if (endpoint.securityProtocol !== "PLAINTEXT")
        attempt(endpoint.listenerName, () => this.#add(endpoint));
    }

    const clientSecurityFor = (name: string, mechanism: string): (() => SecurityOptions) =>
      (name === "" || problems.length > 0
        ? undefined
        : attempt(name, () => this.#clientSecurityFor(name, mechanism))) ?? (() => NO_SECURITY);
    const [controllerListenerName = ""] = hasRemoteController(config)
      ? config.controllerListenerNames
      : [];
    this.toBrokers = clientSecurityFor(
      listeners.interBrokerListenerName,
      config.saslMechanismInterBrokerProtocol,
    );
    this.toControllers = clientSecurityFor(
      controllerListenerName.toUpperCase(),
      config.saslMechanismControllerProtocol,
    );

    if (problems.length > 0) throw new ConfigError(problems);
  }

  /** The certificates of the TLS listeners, by listener name. */
  get certificates(): ReadonlyMap<string, ListenerCertificates> {
    return this.#certificates;
  }

  get hasTls(): boolean {
    return this.#certificates.size > 0;
  }

  get hasScram(): boolean {
    const names = [...this.#listeners.values()].flatMap(({ mechanisms }) => [
      ...(mechanisms?.keys() ?? []),
    ]);
    return names.some((name) => name.startsWith("SCRAM"));
  }

  of(name: string): ListenerSecurity | undefined {
    return this.#listeners.get(name);
  }

  /** Returns a listener's configuration without dynamic values. */
  staticConfigOf(name: string): BrokerConfig {
    return this.#configOf(this.#options.settings.layers, name);
  }

  /** Reloads all stores, and applies those that have changed and are valid. */
  reload(layers: BrokerConfigLayers): void {
    for (const [name, certificates] of this.#certificates)
      certificates.reload(this.#configOf(layers, name));
    const used = new Set(Array.from(this.#certificates.values(), ({ server }) => server));
    for (const [id, server] of this.#servers) if (!used.has(server)) this.#servers.delete(id);
  }

  /** Returns why a listener would reject the stores of this configuration, if it would. */
  storeProblem(layers: BrokerConfigLayers, name: string): string | undefined {
    const certificates = this.#certificates.get(name);
    if (certificates === undefined) return `This broker has no listener ${name} with TLS.`;
    try {
      certificates.loadReplacement(this.#configOf(layers, name));
      return undefined;
    } catch (error) {
      return `Validation of dynamic config update of listener ${name} failed: ${messageOf(error)}`;
    }
  }

  #configOf(layers: BrokerConfigLayers, name: string, mechanism?: string): BrokerConfig {
    return { ...this.#options.settings.config, ...listenerOverrides(layers, name, mechanism) };
  }

  #add(endpoint: Endpoint): void {
    const { runtime, settings, saslContext, report } = this.#options;
    const { listenerName, securityProtocol } = endpoint;
    const config = this.#configOf(settings.layers, listenerName);

    if (securityProtocol.endsWith("SSL")) {
      const clientAuth = clientAuthOf(settings, endpoint);
      const { logger } = saslContext;
      if (clientAuth !== config.sslClientAuth) {
        const key = `listener.name.${listenerName.toLowerCase()}.ssl.client.auth`;
        advise(
          { logger },
          "NARU_CONFIGURATION",
          `As in Kafka, ssl.client.auth does not apply to a SASL_SSL listener. Set ${key} instead.`,
        );
      }

      const { interBrokerListenerName, controllerListeners } = settings.listeners;
      const isBetweenNodes =
        listenerName === interBrokerListenerName || controllerListeners.includes(endpoint);
      const servers = this.#servers;
      const options = { runtime, logger, listenerName, clientAuth, isBetweenNodes, servers };
      this.#certificates.set(listenerName, new ListenerCertificates(options, config));
    }

    const mechanismEntry = (name: string): [string, SaslMechanism] => [
      name,
      saslMechanism(name, this.#configOf(settings.layers, listenerName, name), saslContext),
    ];
    this.#listeners.set(listenerName, {
      tls: this.#certificates.get(listenerName),
      mechanisms: securityProtocol.startsWith("SASL")
        ? new Map(config.saslEnabledMechanisms.map(mechanismEntry))
        : undefined,
      loginTimeoutMs: config.naruLoginTimeoutMs,
      failureDelayMs: config.connectionFailedAuthenticationDelayMs,
      saslFrameMaxBytes: config.saslServerMaxReceiveSize,
      report,
    });
  }

  #clientSecurityFor(name: string, mechanism: string): () => SecurityOptions {
    const { runtime, settings, saslContext } = this.#options;
    const protocol = settings.listeners.protocols.get(name);
    if (protocol === undefined)
      throw new Error("it is missing from listener.security.protocol.map.");
    if (protocol === "PLAINTEXT") return () => NO_SECURITY;

    const config = this.#configOf(settings.layers, name, mechanism);
    const sasl =
      protocol === "SSL" ? undefined : nodeSaslOptions(mechanism, config, saslContext.logger);
    if (protocol !== "SSL" && sasl === undefined) {
      const problem =
        `this node has no credentials to authenticate to other nodes with ${mechanism}. Check ` +
        "sasl.mechanism.inter.broker.protocol, sasl.mechanism.controller.protocol, and the " +
        "username and password in sasl.jaas.config.";
      if (hasRemoteController(config)) throw new Error(problem);
      advise(
        saslContext,
        "NARU_CONFIGURATION",
        `Listener ${name}: ${problem} A single-node cluster does not need them.`,
      );
    }

    if (protocol === "SASL_PLAINTEXT") return () => ({ tls: undefined, sasl });

    const checksServerName = config.sslEndpointIdentificationAlgorithm !== "";
    const listenerCertificates = this.#certificates.get(name);
    const stores: () => TlsSettings =
      listenerCertificates === undefined
        ? reloadingTlsSettings(config, runtime.disk, saslContext.logger)
        : () => listenerCertificates.settings;
    return () => ({ tls: { ...stores(), checksServerName }, sasl });
  }
}

/** SCRAM works from a broker to a controller, and for tools, but not from voter to voter. */
function controllerScramProblems({ config, listeners }: ParsedBrokerConfig): ConfigProblem[] {
  const key = "sasl.mechanism.controller.protocol";
  const mechanism = config.saslMechanismControllerProtocol;
  const protocol = listeners.protocols.get(config.controllerListenerNames[0]?.toUpperCase() ?? "");
  const usesScram = protocol?.startsWith("SASL") === true && mechanism.startsWith("SCRAM");
  if (!usesScram || !isCombinedNode(config)) return [];

  const problem =
    `${key}: controllers cannot authenticate to each other with ${mechanism}, because they load ` +
    "SCRAM credentials only after they have elected a leader. Use client certificates (SSL), " +
    "PLAIN or OAUTHBEARER on the controller listener.";
  return [{ key, problem }];
}

const NO_SECURITY: SecurityOptions = { tls: undefined, sasl: undefined };
