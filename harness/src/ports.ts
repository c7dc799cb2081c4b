import { once } from "node:events";
import * as net from "node:net";

/**
 * The range is below the ephemeral ports, so that a restarted broker finds its port free. It is
 * above 10080, the highest port that `fetch` and browsers refuse to connect to. A process reserves
 * a block of ports by listening on the block's first port.
 */
const FIRST = 10_100;
const LAST = 19_999;
const BLOCK_COUNT = 100;

const ports = ownPorts();

/** Returns a free loopback port that no concurrent run has allocated. */
export async function freePort(): Promise<number> {
  return (await ports.next()).value;
}

/** Returns the first of `count` consecutive free ports. */
export async function freePorts(count: number): Promise<number> {
  let first = await freePort();
  for (let last = first; last - first + 1 < count;) {
    const next = await freePort();
    if (next !== last + 1) first = next;
    last = next;
  }
  return first;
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

/** Returns undefined if the port is in use. */
async function listenOn(port: number): Promise<net.Server | undefined> {
  const server = net.createServer().listen(port, "127.0.0.1").unref();
  return once(server, "listening").then(
    () => server,
    () => undefined,
  );
}
