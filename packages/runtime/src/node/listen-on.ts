import * as net from "node:net";

import type { ListenAddress } from "../network.ts";
import { osCodeOf } from "./node-disk-error.ts";

/** Servers that listen on the same port, one for each address of a host. */
export interface BoundServers<Server> {
  readonly port: number;
  readonly servers: readonly Server[];
}

/**
 * Starts a server on an address, or rejects with Node's error. `localhost` gets one server on
 * 127.0.0.1 and one on ::1, because a client may resolve that name to either address.
 */
export async function listenOn<Server extends net.Server>(
  address: ListenAddress,
  createServer: () => Server,
): Promise<BoundServers<Server>> {
  const isLocalhost = address.host.toLowerCase() === "localhost";
  const first = createServer();
  await listen(first, isLocalhost ? { ...address, host: "127.0.0.1" } : address);
  const { port } = first.address() as net.AddressInfo;
  if (!isLocalhost) return { port, servers: [first] };

  const ipv6Server = createServer();
  try {
    await listen(ipv6Server, { ...address, host: "::1", port });
    return { port, servers: [first, ipv6Server] };
  } catch (error) {
    // Systems and sandboxes without IPv6 fail with various codes.
    if (osCodeOf(error) !== "EADDRINUSE") return { port, servers: [first] };

    // Some clients of localhost would reach the other program, so the port is unusable.
    first.close();
    if (address.port !== 0) throw error;
    return listenOn(address, createServer);
  }
}

function listen(server: net.Server, address: ListenAddress): Promise<void> {
  return new Promise((resolve, reject) => {
    server.once("error", reject).once("listening", () => {
      server.off("error", reject);
      resolve();
    });
    server.listen(listenTargetOf(address), address.backlog);
  });
}

/**
 * Returns the argument for `server.listen`. Given a host, Node looks up even a numeric address, and
 * compiling the regular expression for that takes as long as a whole warm `startBroker`.
 * `BoundSocket` avoids the lookup, in Node versions that have it.
 */
function listenTargetOf({ host, port }: ListenAddress): unknown {
  const { BoundSocket } = net as { BoundSocket?: new (address: net.ListenOptions) => unknown };
  if (BoundSocket === undefined || !(host === "::1" || net.isIPv4(host))) return { host, port };
  try {
    return new BoundSocket({ host, port });
  } catch {
    // `listen` will fail with the same error, and report it.
    return { host, port };
  }
}
