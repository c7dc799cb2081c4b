import { ConfigError, parseProperties } from "@naru/config";
import { TextDecoder, type Disk } from "@naru/runtime";
import { brokerConfigTable } from "../../config/broker-configs.ts";
import {
  controllerAddresses,
  defaultReplication,
  KAFKA_CONTROLLER_KEY,
} from "../../config/combined-node.ts";
import { listenerConfigBase } from "../../config/config-layers.ts";
import type { ParsedBrokerConfig } from "../../config/parse-broker-config.ts";
import { readIfExists } from "../../log/checkpoint-file.ts";
import type { VoterEndpoint } from "../data-directory/format-directory.ts";
import { serverOf } from "../remote-controller/controller-address.ts";

/** The file beside the metadata log to which each launch writes the controller's configuration. */
const PROPERTIES_FILE = "naru-controller.properties";
const FILE_BYTES_MAX = 16_777_216;

/** Kafka rejects these keys on a controller, or they are replaced below. */
const replacedKeys = [
  /^(naru\.|config\.providers|controller\.quorum\.(voters|bootstrap))/,
  /^(broker\.id|log\.dir|metadata\.log\.dir)$/,
];

/** The configuration of an Apache Kafka controller. */
export interface ControllerProperties {
  readonly values: Readonly<Record<string, string>>;
  /** Passwords and keys, which must not be written to the data directory. */
  readonly secrets: Readonly<Record<string, string>>;
}

export interface ControllerPlacement {
  readonly metadataPath: string;
  readonly endpoint: VoterEndpoint;
  readonly isStatic: boolean;
}

/** Derives the configuration of a combined node's controller from that of the node. */
export function controllerProperties(
  settings: ParsedBrokerConfig,
  { metadataPath, endpoint, isStatic }: ControllerPlacement,
): ControllerProperties {
  const { config, layers, listeners } = settings;
  const { factor, minIsr } = defaultReplication(config);
  const shared = [...layers.staticConfig].filter(([key]) => isShared(key, settings));
  const isSecret = ([key]: readonly [string, string]): boolean =>
    brokerConfigTable.get(listenerConfigBase(key) ?? key)?.type === "password";

  const values = {
    "default.replication.factor": String(factor),
    "min.insync.replicas": String(minIsr),
    ...Object.fromEntries(shared.filter((entry) => !isSecret(entry))),
    "process.roles": "controller",
    "log.dirs": metadataPath,
    "controller.listener.names": config.controllerListenerNames.join().toUpperCase(),
    listeners: listeners.controllerListeners
      .map((each) => `${each.listenerName}://${serverOf(each)}`)
      .join(),
    "advertised.listeners": `${endpoint.name}://${serverOf(endpoint)}`,
    ...(isStatic
      ? { "controller.quorum.voters": staticVoters(settings) }
      : { "controller.quorum.bootstrap.servers": controllerAddresses(config).join() }),
  };

  return { values, secrets: Object.fromEntries(shared.filter(isSecret)) };
}

/** Returns a setting of the controller that was last launched in a directory. */
export function lastControllerProperty(
  disk: Disk,
  metadataPath: string,
  key: string,
): string | undefined {
  const bytes = readIfExists(disk, `${metadataPath}/${PROPERTIES_FILE}`, FILE_BYTES_MAX);
  // The file is not synced, so a power loss can leave zeros in it.
  if (bytes === undefined || bytes.includes(0)) return undefined;
  return parseProperties(new TextDecoder().decode(bytes)).find((each) => each.key === key)?.value;
}

function isShared(key: string, { config }: ParsedBrokerConfig): boolean {
  if (replacedKeys.some((pattern) => pattern.test(key))) return false;
  if (key.startsWith("listener.name.")) {
    return config.controllerListenerNames.some((name) =>
      key.startsWith(`listener.name.${name.toLowerCase()}.`),
    );
  }
  return KAFKA_CONTROLLER_KEY.test(key) || brokerConfigTable.get(key)?.state === "has-effect";
}

function staticVoters({ config }: ParsedBrokerConfig): string {
  if (config.controllerQuorumVoters.length > 0) return config.controllerQuorumVoters.join();
  const problem =
    "The quorum has static voters (kraft.version 0), so controller.quorum.voters must list them.";
  throw new ConfigError([{ key: "controller.quorum.voters", problem }]);
}
