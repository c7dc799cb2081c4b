import type { BrokerConfig } from "./broker-config.ts";

/** The security protocols, indexed by their ids in a broker registration. */
export const securityProtocols = ["PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"] as const;

/** The security protocol of a listener. */
export type SecurityProtocol = (typeof securityProtocols)[number];

/** An address that the broker binds or advertises. */
export interface Endpoint {
  /** In upper case. */
  readonly listenerName: string;
  readonly securityProtocol: SecurityProtocol;
  /** An empty host binds all interfaces, or advertises this machine's host name. */
  readonly host: string;
  readonly port: number;
  /** The host to bind, if it differs from `host`. */
  readonly bindHost?: string;
}

/** The listeners of a broker, grouped by purpose. */
export interface BrokerListeners {
  /** The listeners that clients connect to. */
  readonly listeners: readonly Endpoint[];
  /** The endpoints in Metadata responses. Defaults to `listeners`. */
  readonly advertised: readonly Endpoint[];
  /** The listeners in controller.listener.names, which brokers connect to. */
  readonly controllerListeners: readonly Endpoint[];
  /** The advertised endpoint of the first controller listener. */
  readonly advertisedController: Endpoint | undefined;
  readonly interBrokerListenerName: string;
  /** Security protocols by listener name, including the listeners of a remote controller. */
  readonly protocols: ReadonlyMap<string, SecurityProtocol>;
}

/** A validation error in the listener settings. */
export interface ListenerProblem {
  readonly key: string;
  readonly problem: string;
}

/** Returns whether a host is `localhost` or a loopback address. */
export function isLoopbackHost(host: string): boolean {
  return host.toLowerCase() === "localhost" || host === "::1" || /^127(\.\d{1,3}){3}$/.test(host);
}

type ListenerConfig = Pick<
  BrokerConfig,
  | "processRoles"
  | "listeners"
  | "advertisedListeners"
  | "listenerSecurityProtocolMap"
  | "controllerListenerNames"
  | "interBrokerListenerName"
  | "securityInterBrokerProtocol"
>;

/** Resolves the interdependent listener keys. Appends validation errors to `problems`. */
export function resolveListeners(
  config: ListenerConfig,
  {
    hasProtocolMap,
    problems,
  }: { readonly hasProtocolMap: boolean; readonly problems: ListenerProblem[] },
): BrokerListeners {
  const controllerNames = config.controllerListenerNames.map((name) => name.toUpperCase());
  const protocols = readProtocolMap(config.listenerSecurityProtocolMap, problems);
  // As in Kafka, controller listeners default to PLAINTEXT unless the map is set explicitly.
  if (!hasProtocolMap) {
    for (const name of controllerNames) if (!protocols.has(name)) protocols.set(name, "PLAINTEXT");
  }

  const reader = { protocols, problems };
  const all = readEndpoints("listeners", config.listeners, reader);
  checkPorts(config.listeners, all, problems);

  const isController = (endpoint: Endpoint): boolean =>
    controllerNames.includes(endpoint.listenerName);
  const listeners = all.filter((endpoint) => !isController(endpoint));

  const allAdvertised = config.advertisedListeners
    ? readEndpoints("advertised.listeners", config.advertisedListeners, reader)
    : all;
  const advertised = allAdvertised.filter((endpoint) => !isController(endpoint));
  const controllerListeners = all.filter(isController);
  const [first] = controllerListeners;

  checkRoles(config.processRoles, { listeners, controllerListeners }, problems);
  // A controller-only node has no client listeners to advertise.
  const isBroker = config.processRoles.includes("broker");
  if (isBroker) checkAdvertised(listeners, advertised, problems);

  return {
    listeners,
    advertised,
    controllerListeners,
    advertisedController:
      allAdvertised.find((each) => each.listenerName === first?.listenerName) ?? first,
    protocols,
    interBrokerListenerName: isBroker ? interBrokerName(config, advertised, problems) : "",
  };
}

/** Rejects listeners for a role that the process does not have, as Kafka does. */
function checkRoles(
  roles: readonly string[],
  { listeners, controllerListeners }: Pick<BrokerListeners, "listeners" | "controllerListeners">,
  problems: ListenerProblem[],
): void {
  const byRole = { broker: listeners, controller: controllerListeners };
  for (const [role, [listener]] of Object.entries(byRole)) {
    if (listener === undefined || roles.includes(role)) continue;
    const problem =
      `listeners: ${listener.listenerName} is a ${role} listener (see ` +
      `controller.listener.names), but process.roles is ${roles.join()}. Remove it from ` +
      "listeners.";
    problems.push({ key: "listeners", problem });
  }
}

function readProtocolMap(text: string, problems: ListenerProblem[]): Map<string, SecurityProtocol> {
  const key = "listener.security.protocol.map";
  const protocols = new Map<string, SecurityProtocol>();
  for (const item of text.split(",").filter((part) => part.trim() !== "")) {
    const [name = "", protocolText = ""] = item.split(":").map((part) => part.trim().toUpperCase());
    const protocol = securityProtocols.find((known) => known === protocolText);
    if (protocol === undefined) {
      const problem =
        protocolText === ""
          ? `${key}: found '${item}', expected NAME:PROTOCOL.`
          : `Invalid security protocol \`${protocolText}\` defined in ${key}`;
      problems.push({ key, problem });
    } else {
      protocols.set(name, protocol);
    }
  }
  return protocols;
}

interface EndpointReader {
  readonly protocols: ReadonlyMap<string, SecurityProtocol>;
  readonly problems: ListenerProblem[];
}

function readEndpoints(
  key: string,
  texts: readonly string[],
  { protocols, problems }: EndpointReader,
): Endpoint[] {
  const endpoints: Endpoint[] = [];
  for (const text of texts) {
    const endpoint = readEndpoint(text, protocols);
    if (typeof endpoint === "string") problems.push({ key, problem: endpoint });
    else endpoints.push(endpoint);
  }
  const names = new Set(endpoints.map(({ listenerName }) => listenerName));
  if (names.size < endpoints.length) {
    const problem = `Each listener must have a different name, listeners: [${texts.join(", ")}]`;
    problems.push({ key, problem });
  }
  return endpoints;
}

function readEndpoint(
  text: string,
  protocols: ReadonlyMap<string, SecurityProtocol>,
): Endpoint | string {
  const match = /^(.*):\/\/\[?([0-9a-zA-Z\-%._:]*)\]?:(\d{1,5})$/.exec(text);
  const port = Number(match?.[3]);
  if (match?.[1] === undefined || port > 65_535) {
    return `Unable to parse ${text} to a broker endpoint: expected NAME://host:port.`;
  }
  const listenerName = match[1].toUpperCase();
  const securityProtocol = protocols.get(listenerName);
  if (securityProtocol === undefined) {
    return `No security protocol defined for listener ${listenerName}`;
  }
  return { listenerName, securityProtocol, host: match[2] ?? "", port };
}

/** Rejects duplicate ports within an address family. Port 0 (ephemeral) may be repeated. */
function checkPorts(
  texts: readonly string[],
  endpoints: readonly Endpoint[],
  problems: ListenerProblem[],
): void {
  const usedEndpoints = new Set<string>();
  for (const { host, port } of endpoints) {
    const endpoint = `${host.includes(":") ? "IPv6" : "IPv4"} ${port}`;
    if (port !== 0 && usedEndpoints.has(endpoint)) {
      const problem = `Each listener must have a different port, listeners: [${texts.join(", ")}]`;
      problems.push({ key: "listeners", problem });
      return;
    }
    usedEndpoints.add(endpoint);
  }
}

function checkAdvertised(
  listeners: readonly Endpoint[],
  advertised: readonly Endpoint[],
  problems: ListenerProblem[],
): void {
  const key = "advertised.listeners";
  if (advertised.some(({ host }) => host === "0.0.0.0")) {
    const problem = `${key} cannot use the nonroutable meta-address 0.0.0.0. Use a routable IP address.`;
    problems.push({ key, problem });
  }

  const names = new Set(listeners.map(({ listenerName }) => listenerName));
  const unknownListeners = advertised.filter(({ listenerName }) => !names.has(listenerName));
  if (unknownListeners.length > 0) {
    const found = unknownListeners.map(({ listenerName }) => listenerName).join(",");
    const options = [...names].join(",");
    const problem =
      `${key} listener names must be equal to or a subset of the ones defined in listeners. ` +
      `Found ${found}. The valid options based on the current configuration are ${options}`;
    problems.push({ key, problem });
  }

  if (advertised.length === 0 && problems.length === 0) {
    const problem = "There must be at least one broker advertised listener.";
    problems.push({ key: "listeners", problem });
  }
}

function interBrokerName(
  config: ListenerConfig,
  advertised: readonly Endpoint[],
  problems: ListenerProblem[],
): string {
  const key = "inter.broker.listener.name";
  const name = (config.interBrokerListenerName ?? config.securityInterBrokerProtocol).toUpperCase();
  const names = advertised.map(({ listenerName }) => listenerName);
  // Avoids a follow-up error for a listener that failed to parse.
  if (!names.includes(name) && problems.length === 0) {
    const problem =
      `${key} must be a listener name defined in advertised.listeners. The valid options based ` +
      `on currently configured listeners are ${names.join(",")}`;
    problems.push({ key, problem });
  }
  return name;
}
