import type { ConfigEntry } from "@naru/config";
import { addressText } from "../name-of.ts";
import { bindHostOf } from "../start/host-listeners.ts";
import type { Voters } from "../start/voters.ts";

/** The flags that change a secure node's listeners for one start. */
export interface ListenerFlags {
  readonly role: "both" | "broker" | "controller";
  readonly port: number | undefined;
  readonly hosts: readonly string[];
  readonly voters?: Voters | undefined;
}

interface Listener {
  readonly name: string;
  readonly host: string;
  readonly port: number;
}

/** Returns the upper-case names of the client, inter-broker and controller listeners. */
export function listenerNames(entries: readonly ConfigEntry[]): {
  clients: string;
  internal: string;
  controller: string;
} {
  const namesIn = (key: string): string[] => listOf(entries, key).map((name) => name.toUpperCase());
  const protocols = namesIn("listener.security.protocol.map");
  const clients = listenersOf(entries, "listeners").find(({ name }) =>
    protocols.includes(`${name}:SASL_SSL`),
  )?.name;
  if (clients === undefined)
    throw new Error(
      "--secure requires a SASL_SSL listener, but the configuration has none. Use --config " +
        "instead to start with this file.",
    );
  const [internal = clients] = namesIn("inter.broker.listener.name");
  const [controller = "CONTROLLER"] = namesIn("controller.listener.names");
  return { clients, internal, controller };
}

/** Returns `listeners` and `advertised.listeners` with the flags applied. Protocols are kept. */
export function applyListenerFlags(
  entries: readonly ConfigEntry[],
  { role, port, hosts, voters }: ListenerFlags,
): ConfigEntry[] {
  const { clients, internal, controller } = listenerNames(entries);
  const sharesMachine =
    voters?.others.some(({ host }) => host === voters.local.host) ?? role === "broker";
  const portOf = (listener: Listener): number => {
    if (voters !== undefined && listener.name === controller) return voters.local.port;
    if (port === undefined) return listener.port;
    if (listener.name === (role === "controller" ? controller : clients)) return port;
    // Brokers on one machine share this file, so use an ephemeral port. The controller publishes
    // it.
    return sharesMachine && listener.name === internal ? 0 : listener.port;
  };

  const rewriteEntry = (key: string, host: string | undefined): ConfigEntry => {
    const configured = listenersOf(entries, key);
    const value = (configured.length > 0 ? configured : listenersOf(entries, "listeners"))
      .filter(({ name }) => role === "both" || (name === controller) === (role === "controller"))
      .map(
        (listener) =>
          `${listener.name}://${addressText({ host: host ?? listener.host, port: portOf(listener) })}`,
      )
      .join();
    return { key, value, source: "--secure" };
  };

  const bindHost = voters === undefined ? "" : bindHostOf(hosts[0]!);
  return [
    rewriteEntry("listeners", hosts.length === 0 ? undefined : bindHost),
    rewriteEntry("advertised.listeners", hosts[0]),
  ];
}

/** Returns a listener's advertised address. `port` overrides the configured port. */
export function advertisedAddress(
  entries: readonly ConfigEntry[],
  name: string,
  port?: number,
): string {
  const listener = listenersOf(entries, "advertised.listeners").find((each) => each.name === name);
  return addressText({ host: listener?.host ?? "localhost", port: port ?? listener?.port ?? 0 });
}

/** Returns the settings of a client that authenticates with the node's certificate. */
export function certificateEntries(
  entries: readonly ConfigEntry[],
  listener: string,
): ConfigEntry[] {
  const prefix = `listener.name.${listener.toLowerCase()}.`;
  const listenerEntries = entries
    .filter(({ key }) => key.startsWith(prefix))
    .map((entry) => ({ ...entry, key: entry.key.slice(prefix.length) }));
  const stores = [...entries, ...listenerEntries].filter(({ key }) =>
    /^ssl\.(keystore|truststore|key)\./.test(key),
  );
  return [{ key: "security.protocol", value: "SSL", source: "--secure" }, ...stores];
}

/** Splits the effective (last) value of a key at commas. */
export function listOf(entries: readonly ConfigEntry[], key: string): string[] {
  const text = entries.findLast((entry) => entry.key === key)?.value ?? "";
  return text
    .split(",")
    .map((item) => item.trim())
    .filter((item) => item !== "");
}

/** Parses the listeners in the value of a key. */
export function listenersOf(entries: readonly ConfigEntry[], key: string): Listener[] {
  return listOf(entries, key).map((text) => {
    const [, name, host = "", port] = /^(.+):\/\/\[?(.*?)\]?:(\d+)$/.exec(text) ?? [];
    if (name === undefined) throw new Error(`${key}: found '${text}', expected NAME://host:port.`);
    return { name: name.toUpperCase(), host, port: Number(port) };
  });
}
