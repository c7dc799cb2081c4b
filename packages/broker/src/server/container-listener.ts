import { ConfigError } from "@naru/config";
import { readWholeFile } from "@naru/runtime/node";
import { isLoopbackHost } from "../config/listeners.ts";
import type { ParsedBrokerConfig } from "../config/parse-broker-config.ts";

/** The name of the listener that `naru.containers.host` adds. */
export const CONTAINER_LISTENER = "NARU_CONTAINERS";
/** The name under which Docker's containers reach their host. */
export const DOCKER_HOST_NAME = "host.docker.internal";

const ALL_INTERFACES = "0.0.0.0";
/** Has no leading zeros, so that all interfaces have only one spelling. */
const IPV4 = /^(0|[1-9]\d{0,2})(\.(0|[1-9]\d{0,2})){3}$/;

/** Adds the listener for containers, if `naru.containers.host` is set. */
export function withContainerListener(
  parsed: ParsedBrokerConfig,
  insecureListen = false,
): ParsedBrokerConfig {
  const name = parsed.config.naruContainersHost;
  const bind = parsed.config.naruContainersBind;
  const port = parsed.config.naruContainersPort;
  const { listeners, advertised, protocols } = parsed.listeners;
  if (name === null) {
    if (bind === null && port === 0) return parsed;
    throw configError(
      "host",
      "must be set together with naru.containers.bind or naru.containers.port.",
    );
  }

  if (!/^[\w.-]+$/.test(name) || name === ALL_INTERFACES)
    throw configError("host", `is '${name}', expected a host name or IPv4 address without a port.`);

  const host = bind ?? defaultBindAddress(name);
  if (!IPV4.test(host)) throw configError("bind", `is '${host}', expected an IPv4 address.`);
  if (host === ALL_INTERFACES && !insecureListen)
    throw configError(
      "bind",
      "needs --insecure-listen (in code: insecureListen: true) for all interfaces.",
    );

  const { securityProtocol } = listeners[0]!;
  if (securityProtocol.endsWith("SSL"))
    throw configError("host", "does not support TLS. Add the listener to listeners instead.");

  const endpoint = { listenerName: CONTAINER_LISTENER, securityProtocol, port };
  return {
    ...parsed,
    exposures: [...parsed.exposures, describeAccess(host, securityProtocol === "PLAINTEXT")],
    listeners: {
      ...parsed.listeners,
      listeners: [...listeners, { ...endpoint, host }],
      advertised: [...advertised, { ...endpoint, host: name }],
      protocols: new Map([...protocols, [CONTAINER_LISTENER, securityProtocol]]),
    },
  };
}

function defaultBindAddress(name: string): string {
  if (IPV4.test(name)) return name;

  // Docker Desktop has no bridge on the host, and forwards its connections to the loopback address.
  return bridgeAddress(readNetworkTable("route"), readNetworkTable("fib_trie")) ?? "127.0.0.1";
}

/** Returns an empty text on systems other than Linux. */
function readNetworkTable(name: string): string {
  try {
    return new TextDecoder().decode(readWholeFile(`/proc/net/${name}`));
  } catch {
    return "";
  }
}

/**
 * Returns this machine's address in the subnet of `docker0`, from Linux's routing tables.
 * `os.networkInterfaces()` omits a bridge that has no running container.
 */
export function bridgeAddress(routes: string, trie: string): string | undefined {
  const [, subnet, mask] =
    /^docker0\t(?!0{8})(\w{8})\t0{8}(?:\t\w+){4}\t(\w{8})/m.exec(routes) ?? [];
  if (subnet === undefined || mask === undefined) return undefined;

  // The route's fields are in the byte order of this machine.
  const bitsOf = (address: string): number =>
    new Uint32Array(Uint8Array.from(address.split("."), Number).buffer)[0]!;
  const local = Array.from(trie.matchAll(/([\d.]+)\s+\/32 host LOCAL/g), (match) => match[1]!);
  return local.find(
    (address) => ((bitsOf(address) ^ Number(`0x${subnet}`)) & Number(`0x${mask}`)) === 0,
  );
}

function describeAccess(host: string, isUnauthenticated: boolean): string {
  const intro = `The listener for containers binds ${host}.`;
  const access = isUnauthenticated ? "can read and write everything" : "can connect";
  if (!isLoopbackHost(host))
    return `${intro} All containers, and any machine with a route to that address, ${access}.`;

  return (
    `${intro} Programs on this machine, and containers of Docker Desktop, ${access}. For ` +
    "containers on a Linux bridge, set naru.containers.bind to the bridge's address."
  );
}

function configError(suffix: "host" | "bind", problem: string): ConfigError {
  const key = `naru.containers.${suffix}`;
  return new ConfigError([{ key, source: "containers", problem: `${key} ${problem}` }]);
}
