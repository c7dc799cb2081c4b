import type { Server } from "node:http";

import type { ListenAddress } from "../network.ts";
import { listenOn } from "./listen-on.ts";

/** The HTTP servers of one host and port. */
export interface HttpListener {
  readonly port: number;
  /** Stops listening, and closes all connections. */
  close(this: void): Promise<void>;
}

/** Starts an HTTP or HTTPS server. `localhost` gets one on each loopback address. */
export async function listenHttp(
  address: ListenAddress,
  createServer: () => Server,
): Promise<HttpListener> {
  const { port, servers } = await listenOn(address, createServer);
  return { port, close: async () => void (await Promise.all(servers.map(close))) };
}

function close(server: Server): Promise<void> {
  return new Promise((resolve) => {
    server.close(() => resolve());
    server.closeAllConnections();
  });
}
