import { openConnection } from "@naru/connection";
import { isError, isErrorNamed } from "@naru/runtime";
import { METADATA_DIRECTORY } from "../data-directory/partition-directories.ts";
import type { QuorumView } from "../quorum-monitor.ts";
import { describeQuorum } from "../remote-controller/find-quorum.ts";
import { probePeer } from "./empty-node-listener.ts";
import type { NodeContext } from "./node-context.ts";

const TIMEOUT_MS = 5_000;
const LOOPBACK_OF_WILDCARD: Readonly<Record<string, string>> = {
  "": "127.0.0.1",
  "0.0.0.0": "127.0.0.1",
  "::": "::1",
};
const NO_RESPONSE_CODES: readonly unknown[] = ["TIMEOUT", "ECONNREFUSED"];

/**
 * Resolves to whether this node's controller times out or does not listen. Any other error, such as
 * a failed TLS handshake, is not a hang. DescribeQuorum is handled by Kafka's Raft thread.
 */
export async function isControllerUnresponsive(context: NodeContext): Promise<boolean> {
  const { runtime, settings, security, endpoint, signal } = context;
  // The advertised address could fail because of DNS or a proxy.
  const { host, port } =
    settings.listeners.controllerListeners.find((each) => each.listenerName === endpoint.name) ??
    endpoint;

  try {
    const { tls, sasl } = security.listeners.toControllers();
    const options = {
      runtime,
      clientId: "naru",
      connectTimeoutMs: TIMEOUT_MS,
      requestTimeoutMs: TIMEOUT_MS,
      tls: tls && { ...tls, checksServerName: false },
      sasl,
    };
    const address = { host: LOOPBACK_OF_WILDCARD[host] ?? host, port };
    const connection = await openConnection(address, options, signal);

    await describeQuorum(connection).finally(() => connection.close());
    return false;
  } catch (error) {
    return isNoResponseError(error);
  }
}

function isNoResponseError(error: unknown): boolean {
  if (!isError(error)) return false;
  if ("code" in error && NO_RESPONSE_CODES.includes(error.code)) return true;
  return isNoResponseError(error.cause) || isErrorNamed(error, "TimeoutError");
}

/**
 * Returns a text that changes when the controller appends to its log, as the members of a working
 * quorum do every 500 ms (KIP-835). Unlike a request, this works with expired certificates.
 */
export function logFingerprint({ runtime, metadataPath }: NodeContext): string | undefined {
  try {
    const files = runtime.disk.list(`${metadataPath}/${METADATA_DIRECTORY}`);
    return files.flatMap(({ name, bytes }) => (name.endsWith(".log") ? name + bytes : [])).join();
  } catch {
    return undefined;
  }
}

/** Resolves to the other in-sync voters that accept a new connection. */
export async function reachableVoters(context: NodeContext, quorum: QuorumView): Promise<number[]> {
  const probes = quorum.voters.map(async ({ nodeId, isInSync, address }) => {
    if (nodeId === context.settings.config.nodeId || !isInSync || address === undefined) return [];
    return (await probePeer(context, address)).state === "formatted" ? [nodeId] : [];
  });

  return (await Promise.all(probes)).flat();
}
