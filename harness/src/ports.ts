import { once } from "node:events";
import * as net from "node:net";

/**
 * Ports lie below those that systems take for outgoing connections: a broker that starts again must
 * find its port free. A process owns a block of them as long as it listens on the block's first.
 */
const FIRST = 10_000;
const LAST = 19_999;
const BLOCK_COUNT = 100;

const ports = ownPorts();

/** A port of loopback that is free now, and that neither this run nor another has given out. */
export async function freePort(): Promise<number> {
  return (await ports.next()).value;
}

async function* ownPorts(): AsyncGenerator<number, never> {
  for (let block = FIRST; block < LAST; block += BLOCK_COUNT) {
    if ((await listenOn(block)) === undefined) continue;
    for (let port = block + 1; port < block + BLOCK_COUNT; port += 1) {
      const server = await listenOn(port);
      if (server === undefined) continue;
      await once(server.close(), "close");
      yield port;
    }
  }
  throw new Error(`ports ${FIRST} to ${LAST} are all taken. End other runs first.`);
}

/** undefined when somebody else listens there. */
async function listenOn(port: number): Promise<net.Server | undefined> {
  const server = net.createServer().listen(port, "127.0.0.1").unref();
  return once(server, "listening").then(
    () => server,
    () => undefined,
  );
}
