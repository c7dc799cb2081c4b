import { isLoopbackHost } from "@naru/broker/tools";
import type { ConfigEntry } from "@naru/config";
import { addressText } from "../name-of.ts";
import { hasListeners, settingOf } from "./config-entries.ts";
import { isController } from "./controller.ts";
import type { StartOptions } from "./start-options.ts";
import { votersIn } from "./voters.ts";

/** Returns the address to bind for an advertised host: all interfaces, unless it is loopback. */
export function bindHostOf(host: string): string {
  return isLoopbackHost(host) ? host : "";
}

/** Adds plaintext listeners derived from --host or from the node's entry in the voter list. */
export function withHostListeners(
  options: StartOptions,
  entries: readonly ConfigEntry[],
): readonly ConfigEntry[] {
  const [host = votersIn(entries)?.local.host] = options.host;
  if (hasListeners(entries) && options.host.length > 0)
    throw new Error("--host cannot be used with listeners. Set advertised.listeners instead.");
  if (host === undefined || hasListeners(entries)) return withControllerListener(entries);

  const [name, defaultPort] = isController(options, entries)
    ? ["CONTROLLER", 9093]
    : ["PLAINTEXT", 9092];
  const port = options.port ?? defaultPort;

  const entry = (key: string, listenerHost: string): ConfigEntry => ({
    key,
    value: `${name}://${addressText({ host: listenerHost, port })}`,
    source: "--host",
  });
  const listeners = [entry("listeners", bindHostOf(host)), entry("advertised.listeners", host)];
  return withControllerListener([...listeners, ...entries]);
}

/** Adds the controller listener of a combined node, if only the voter list has its port. */
export function withControllerListener(entries: readonly ConfigEntry[]): readonly ConfigEntry[] {
  const localVoter = votersIn(entries)?.local;
  const listeners = entries.findLast(({ key }) => key === "listeners");
  if (localVoter === undefined || listeners === undefined) return entries;
  const [name] = (settingOf(entries, "controller.listener.names") ?? "CONTROLLER").split(",");
  const prefix = `${name!.trim().toUpperCase()}://`;
  const items = settingOf(entries, "listeners")!.toUpperCase().split(",");
  if (items.some((item) => item.trim().startsWith(prefix))) return entries;
  // Kafka's controller binds only one of the addresses of a name.
  const host =
    localVoter.host.toLowerCase() === "localhost" ? "127.0.0.1" : bindHostOf(localVoter.host);
  const controllerListener = prefix + addressText({ host, port: localVoter.port });
  return [...entries, { ...listeners, value: `${listeners.value},${controllerListener}` }];
}
