import { isErrorNamed, type Listener, type Network, type Runtime } from "@naru/runtime";

/**
 * Below the ephemeral port range, so that an outgoing connection cannot take the port of a broker
 * that is restarting.
 */
const FIRST_PORT = 20_000;
const PORT_PAIR_COUNT = 6_000;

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
  const reservations: Listener[] = [];
  const release = async (): Promise<void> => {
    await Promise.all(reservations.map((reservation) => reservation.close()));
  };
  const start = random.integer(PORT_PAIR_COUNT);
  for (let index = 0; index < PORT_PAIR_COUNT; index += 1) {
    const port = FIRST_PORT + 2 * ((start + index) % PORT_PAIR_COUNT);
    const reservation = await listen(network, port + 1);
    if (reservation === undefined) continue;
    const probe = await listen(network, port);
    await (probe ?? reservation).close();
    if (probe !== undefined) reservations.push(reservation);
    if (reservations.length === count)
      return { ports: reservations.map((each) => each.port - 1), release };
  }
  await release();
  throw new Error(
    `found ${reservations.length} free ports from ${FIRST_PORT} on, expected ${count}.`,
  );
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
