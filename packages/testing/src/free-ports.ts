import { isErrorNamed, type Listener, type Network, type Runtime } from "@naru/runtime";

/**
 * Below the ephemeral port range, so that an outgoing connection cannot take the port of a broker
 * that is restarting.
 */
const FIRST = 20_000;
const PAIRS = 6_000;

/** Reserved loopback ports. */
export interface FreePorts {
  readonly ports: readonly number[];
  /** Releases the reservation. */
  release(): Promise<void>;
}

/**
 * Reserves unused ports. Each is reserved by listening on the next port number, so that another
 * test process cannot take it while its broker is down.
 */
export async function freePorts({ network, random }: Runtime, count: number): Promise<FreePorts> {
  const claims: Listener[] = [];
  const release = async (): Promise<void> => {
    await Promise.all(claims.map((claim) => claim.close()));
  };
  const start = random.integer(PAIRS);
  for (let index = 0; index < PAIRS; index += 1) {
    const port = FIRST + 2 * ((start + index) % PAIRS);
    const claim = await listen(network, port + 1);
    if (claim === undefined) continue;
    const trial = await listen(network, port);
    await (trial ?? claim).close();
    if (trial !== undefined) claims.push(claim);
    if (claims.length === count) return { ports: claims.map((each) => each.port - 1), release };
  }
  await release();
  throw new Error(`found ${claims.length} free ports from ${FIRST} on, expected ${count}.`);
}

/** Returns undefined if the port is in use. */
async function listen(network: Network, port: number): Promise<Listener | undefined> {
  try {
    return await network.listen({ host: "localhost", port }, (connection) => {
      connection.destroy();
      return { receiveInto: () => undefined, received() {}, drained() {}, closed() {} };
    });
  } catch (error) {
    if (isErrorNamed(error, "NetworkError")) return undefined;
    throw error;
  }
}
