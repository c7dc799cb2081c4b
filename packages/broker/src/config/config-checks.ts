import { camelCase } from "@naru/config";
import type { BrokerConfig } from "./broker-config.ts";
import { parseConnectionOverrides } from "./broker-config.ts";
import type { BrokerConfigKey } from "./broker-configs.ts";
import { isCombinedNode, metadataPathError } from "./combined-node.ts";
import { boundKeys, boundedGroupKeys } from "./group-config.ts";
import { parseInitialUsers } from "./initial-users.ts";
import { isLoopbackHost } from "./listeners.ts";
import { topicPattern } from "./topic-pattern.ts";

/** A cross-key validation rule. A violation is reported against the first key. */
interface ConfigCheck {
  readonly keys: readonly [BrokerConfigKey, ...BrokerConfigKey[]];
  /** Returns the error message, which matches Kafka's if Kafka has the rule, or undefined. */
  readonly problemOf: (config: BrokerConfig) => string | undefined;
}

/** Advice for a controller whose configuration lists voters other than itself. */
const MULTIPLE_VOTERS_HINT =
  "For three combined nodes, set process.roles=broker,controller and list all three. For " +
  "dedicated controllers, use 'naru quorum start'. For a broker, set process.roles=broker.";

/** A smaller size limit was probably meant in other units, and would delete almost all records. */
const RETENTION_TOTAL_BYTES_MIN = 33_554_432;

const zeroPerIpMessage =
  "max.connections.per.ip can be set to zero only if max.connections.per.ip.overrides";

/** Checks that apply to both static and dynamic configuration. */
const generalChecks: readonly ConfigCheck[] = [
  {
    keys: ["log.roll.ms"],
    problemOf: ({ logRollMs }) =>
      logRollMs < 1 ? "log.roll.ms must be greater than or equal to 1" : undefined,
  },
  {
    keys: ["log.roll.jitter.ms"],
    problemOf: ({ logRollJitterMs }) =>
      logRollJitterMs < 0 ? "log.roll.jitter.ms must be greater than or equal to 0" : undefined,
  },
  {
    keys: ["log.retention.ms", "log.retention.minutes", "log.retention.hours"],
    problemOf: ({ logRetentionMs }) =>
      logRetentionMs === 0
        ? "log.retention.ms must be unlimited (-1) or, greater than or equal to 1"
        : undefined,
  },
  {
    keys: ["max.connections.per.ip"],
    problemOf: ({ maxConnectionsPerIp, maxConnectionsPerIpOverrides }) =>
      maxConnectionsPerIp === 0 && maxConnectionsPerIpOverrides === ""
        ? `${zeroPerIpMessage} property is set.`
        : undefined,
  },
  {
    keys: ["max.connections.per.ip.overrides"],
    problemOf: ({ maxConnectionsPerIpOverrides: text }) =>
      parseConnectionOverrides(text) === undefined
        ? `max.connections.per.ip.overrides: found '${text}', expected address:count,address:count.`
        : undefined,
  },
  {
    keys: ["queued.max.request.bytes", "socket.request.max.bytes"],
    problemOf: ({ queuedMaxRequestBytes, socketRequestMaxBytes }) =>
      queuedMaxRequestBytes > 0 && queuedMaxRequestBytes < socketRequestMaxBytes
        ? "queued.max.request.bytes must be larger or equal to socket.request.max.bytes"
        : undefined,
  },
];

const groupChecks: readonly ConfigCheck[] = [
  // The broker's `group.share.` defaults are not checked, because a stored configuration that is
  // out of bounds must still start. Their bounds apply only to group overrides.
  ...boundedGroupKeys
    .filter((key) => key.startsWith("consumer."))
    .map((key): ConfigCheck => {
      const keys = [`group.${key}`, ...boundKeys[key]] as const;
      return {
        keys,
        problemOf: (config) =>
          boundsError(keys, [
            numberOf(config, keys[0]),
            numberOf(config, keys[1]),
            numberOf(config, keys[2]),
          ]),
      };
    }),
  {
    keys: ["group.consumer.heartbeat.interval.ms", "group.consumer.session.timeout.ms"],
    problemOf: ({ groupConsumerHeartbeatIntervalMs, groupConsumerSessionTimeoutMs }) =>
      groupConsumerHeartbeatIntervalMs >= groupConsumerSessionTimeoutMs
        ? "group.consumer.heartbeat.interval.ms must be less than group.consumer.session.timeout.ms"
        : undefined,
  },
  {
    keys: ["group.coordinator.rebalance.protocols"],
    problemOf: ({ groupCoordinatorRebalanceProtocols: protocols }) =>
      protocols.includes("classic")
        ? undefined
        : "Disabling the 'classic' protocol is not supported.",
  },
];

function numberOf(config: BrokerConfig, key: BrokerConfigKey): number {
  return Number(config[camelCase(key) as keyof BrokerConfig]);
}

function boundsError(
  [key, minKey, maxKey]: readonly [string, string, string],
  [value, min, max]: readonly [number, number, number],
): string | undefined {
  if (max < min) return `${maxKey} must be greater than or equal to ${minKey}`;
  if (value < min) return `${key} must be greater than or equal to ${minKey}`;
  return value > max ? `${key} must be less than or equal to ${maxKey}` : undefined;
}

/** Checks that run only at startup, mostly for setups that Kafka allows but Naru does not. */
const startupChecks: readonly ConfigCheck[] = [
  {
    keys: ["naru.scram.initial.users"],
    problemOf: ({ naruScramInitialUsers: text }) =>
      parseInitialUsers(text) === undefined
        ? 'naru.scram.initial.users: expected names and passwords as JSON, such as {"alice":"password"}.'
        : undefined,
  },
  {
    keys: ["controller.quorum.bootstrap.servers", "process.roles"],
    problemOf: (config) =>
      hasRemoteController(config) &&
      config.controllerQuorumBootstrapServers.length + config.controllerQuorumVoters.length === 0
        ? "process.roles is broker, so controller.quorum.bootstrap.servers must be set to the addresses of the controllers."
        : undefined,
  },
  {
    keys: ["log.dirs", "log.dir"],
    problemOf: ({ logDirs }) =>
      logDirs.length > 1
        ? `log.dirs: found ${logDirs.length} directories (${logDirs.join(", ")}), expected one. ` +
          "Multiple log directories are not supported yet. Add a new broker to the cluster and " +
          "move this broker's replicas with 'naru broker drain'."
        : undefined,
  },
  {
    keys: ["naru.cluster.id"],
    problemOf: ({ naruClusterId: id }) =>
      id === null || /^[\w+/=.-]{1,255}$/.test(id)
        ? undefined
        : `naru.cluster.id: found '${id}', expected an ID such as 'naru kafka-storage random-uuid' prints.`,
  },
  {
    keys: ["naru.retention.total.bytes"],
    problemOf: ({ naruRetentionTotalBytes: bytes }) =>
      bytes === -1 || bytes >= RETENTION_TOTAL_BYTES_MIN
        ? undefined
        : `naru.retention.total.bytes: found ${bytes} bytes, expected at least ${RETENTION_TOTAL_BYTES_MIN} (32 MiB), ` +
          "or -1 for no limit. For 20 GiB, set 21474836480 or use --retention-total 20GB.",
  },
  {
    keys: ["naru.retention.total.exclude"],
    problemOf: ({ naruRetentionTotalExclude: source }) =>
      // No topic name has a comma or a space, so a list would silently protect nothing.
      topicPattern(source) === undefined || /[,\s]/.test(source.replaceAll(/\{\d+,\d*\}/g, ""))
        ? `naru.retention.total.exclude: found '${source}', expected one regular expression, such as orders|audit-.*`
        : undefined,
  },
  { keys: ["metadata.log.dir"], problemOf: metadataPathError },
  { keys: ["cordoned.log.dirs"], problemOf: cordonedDirsError },
  { keys: ["listeners", "controller.listener.names"], problemOf: controllerListenerError },
  { keys: ["controller.quorum.voters"], problemOf: votersError },
  { keys: ["controller.quorum.bootstrap.servers"], problemOf: bootstrapServersError },
];

/** A failed check and the keys that it involves. */
export interface FailedCheck {
  readonly keys: readonly BrokerConfigKey[];
  readonly problem: string;
}

/** Returns all cross-key checks that the configuration fails. */
export function failedChecks(
  config: BrokerConfig,
  { dynamic }: { readonly dynamic: boolean },
): FailedCheck[] {
  // Static-only keys were already checked at startup.
  const commonChecks = [...generalChecks, ...groupChecks];
  const checks = dynamic ? commonChecks : [...commonChecks, ...startupChecks];
  return checks.flatMap(({ keys, problemOf }) => {
    const problem = problemOf(config);
    return problem === undefined ? [] : [{ keys, problem }];
  });
}

/** Validates `cordoned.log.dirs`. Only the broker that owns the directories can run this check. */
export function cordonedDirsError({ cordonedLogDirs, logDirs }: BrokerConfig): string | undefined {
  const missing = cordonedLogDirs.filter((path) => !logDirs.includes(path));
  if (missing.length === 0 || cordonedLogDirs.join() === "*") return undefined;
  return (
    "requirement failed: All entries in cordoned.log.dirs must be present in log.dirs or log.dir. " +
    `Missing entries : ${missing.join(", ")}`
  );
}

/** Returns whether the broker's controllers are other processes, as they are on a combined node. */
export function hasRemoteController(config: BrokerConfig): boolean {
  return !config.processRoles.includes("controller") || isCombinedNode(config);
}

function controllerListenerError(config: BrokerConfig): string | undefined {
  const name = config.controllerListenerNames[0]?.toUpperCase();
  const matchingListener = config.listeners
    .map(splitEndpoint)
    .find(({ listenerName }) => listenerName === name);
  if (!isCombinedNode(config) || Number(matchingListener?.port) > 0) return undefined;
  return `listeners: a combined node needs a controller listener with a fixed port, such as ${name}://:9093.`;
}

function votersError(config: BrokerConfig): string | undefined {
  const key = "controller.quorum.voters";
  const { controllerQuorumVoters: voters, nodeId } = config;
  const malformed = voters.find((voter) => !/^\d+@.+:\d+$/.test(voter));
  if (malformed !== undefined) return `${key}: found '${malformed}', expected id@host:port.`;
  if (isCombinedNode(config) && voters.length > 0) {
    const ids = voters.map((voter) => Number.parseInt(voter));
    if (ids.includes(nodeId) && new Set(ids).size === ids.length) return undefined;
    return `${key}: found '${voters.join(",")}', expected distinct IDs that include node.id (${nodeId}).`;
  }
  if (hasRemoteController(config)) return undefined;
  if (voters.every((voter) => voter.startsWith(`${nodeId}@`)) && voters.length < 2) {
    return undefined;
  }
  return (
    `${key}: found '${voters.join(",")}', expected this node alone (${nodeId}@host:port). ` +
    MULTIPLE_VOTERS_HINT
  );
}

function bootstrapServersError(config: BrokerConfig): string | undefined {
  const key = "controller.quorum.bootstrap.servers";
  const { controllerQuorumBootstrapServers: servers } = config;
  const malformed = servers.find((server) => !/^.+:\d+$/.test(server));
  if (malformed !== undefined) return `${key}: found '${malformed}', expected host:port.`;
  if (hasRemoteController(config)) return undefined;
  if (servers.length < 2 && servers.every((server) => isOwnController(server, config))) {
    return undefined;
  }
  return (
    `${key}: found '${servers.join(",")}', expected the address of this node's own controller ` +
    "listener (localhost, or a host of listeners or advertised.listeners). " +
    MULTIPLE_VOTERS_HINT
  );
}

/**
 * Returns whether the address is this node's own controller. If `listeners` has no controller
 * listener, any port on this host is accepted.
 */
function isOwnController(server: string, config: BrokerConfig): boolean {
  const controllerNames = config.controllerListenerNames.map((name) => name.toUpperCase());
  const endpoints = [...config.listeners, ...(config.advertisedListeners ?? [])].map(splitEndpoint);
  const ports = endpoints
    .filter(({ listenerName }) => controllerNames.includes(listenerName))
    .map(({ port }) => port);
  const { host, port } = splitEndpoint(server);
  const isOwnHost = isLoopbackHost(host) || endpoints.some((endpoint) => endpoint.host === host);
  return isOwnHost && (ports.length === 0 || ports.includes(port));
}

/** Splits `NAME://host:port` or `host:port`. Validation is left to `resolveListeners`. */
function splitEndpoint(text: string): { listenerName: string; host: string; port: string } {
  const [, name = "", host = "", port = ""] = /^(?:(.*):\/\/)?(.*):(.*)$/.exec(text) ?? [];
  return { listenerName: name.toUpperCase(), host: host.replace(/^\[(.*)\]$/, "$1"), port };
}
