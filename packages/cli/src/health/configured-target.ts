import { parseBrokerConfig, resolvePlaceholders } from "@naru/broker/tools";
import type { KafkaOptions } from "@naru/client/tools";
import { addressText } from "../name-of.ts";
import type { Services } from "../services.ts";
import { externalEntries, settingOf } from "../start/config-entries.ts";
import { withControllerListener } from "../start/host-listeners.ts";
import type { HealthOptions } from "./health-options.ts";

/** A node to check. */
export interface HealthTarget {
  readonly address: string;
  /** If set, the node's metadata must list this broker as unfenced. */
  readonly nodeId: number | undefined;
  readonly settings: KafkaOptions;
}

const controllerDefault = {
  key: "listeners",
  value: "CONTROLLER://127.0.0.1:9093",
  source: "default",
};

/** Selects a listener from a node's own configuration, preferring one that needs no credentials. */
export async function configuredTarget(
  options: HealthOptions,
  client: KafkaOptions,
  { readText }: Services,
): Promise<HealthTarget> {
  const entries = withControllerListener(await externalEntries(options, readText));
  const isController = settingOf(entries, "process.roles") === "controller";
  const { config, listeners } = parseBrokerConfig(
    resolvePlaceholders(isController ? [controllerDefault, ...entries] : entries),
  );

  const roleListeners = isController ? listeners.controllerListeners : listeners.listeners;
  const clientProtocol = `${client.sasl ? "SASL_" : ""}${client.ssl ? "SSL" : "PLAINTEXT"}`;
  const [listener] = ["PLAINTEXT", clientProtocol, "SASL_PLAINTEXT"].flatMap((protocol) =>
    roleListeners.filter(({ securityProtocol }) => securityProtocol === protocol),
  );
  if (listener === undefined) {
    throw new Error(
      "Every listener uses TLS. Pass matching client settings with --command-config or " +
        "NARU_COMMAND_CONFIG, or check /readyz on --metrics-port instead.",
    );
  }

  const { listenerName, securityProtocol, host, port } = listener;
  const usesClient = securityProtocol === clientProtocol;
  const servesMetadata =
    (usesClient || securityProtocol === "PLAINTEXT") &&
    listeners.advertised.some((each) => each.listenerName === listenerName);
  return {
    address: addressText({ host: ["", "0.0.0.0", "::"].includes(host) ? "localhost" : host, port }),
    nodeId: servesMetadata ? config.nodeId : undefined,
    settings: usesClient ? client : {},
  };
}
