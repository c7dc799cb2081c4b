import { once } from "node:events";
import * as net from "node:net";

/**
 * The range is below the ephemeral ports, so that a restarted broker finds its port free. It is
 * above 10080, the highest port that `fetch` and browsers refuse to connect to. A process reserves
 * a block of ports by listening on the block's first port.
 */
const FIRST = 10_100;
const LAST = 19_999;
const BLOCK_SIZE = 100;
const QUORUM_FIRST = 7_000;
const QUORUM_END = 8_800;

const ports = reservedPorts();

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

/**
 * Returns a free substitute for port 9093. The equivalents of 9092 to 9096, 9193 and 9293 are also
 * free. A process reserves them by listening on the equivalent of 9091.
 */
export async function quorumPort(): Promise<number> {
  for (let block = QUORUM_FIRST; block < QUORUM_END; block += 300) {
    for (let port = block + 2; port + 3 < block + 100; port += 6) {
      if ((await listenOn(port - 2)) === undefined) continue;
      const used = [-1, 0, 1, 2, 3, 100, 200].map((offset) => port + offset);
      if ((await Promise.all(used.map(isFree))).every(Boolean)) return port;
    }
  }
  throw new Error(`ports ${QUORUM_FIRST} to ${QUORUM_END} are all taken. End other runs first.`);
}

async function isFree(port: number): Promise<boolean> {
  const server = await listenOn(port);
  if (server !== undefined) await once(server.close(), "close");
  return server !== undefined;
}

async function* reservedPorts(): AsyncGenerator<number, never> {
  for (let block = FIRST; block < LAST; block += BLOCK_SIZE) {
    if ((await listenOn(block)) === undefined) continue;
    for (let port = block + 1; port < block + BLOCK_SIZE; port += 1) {
      if (await isFree(port)) yield port;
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
