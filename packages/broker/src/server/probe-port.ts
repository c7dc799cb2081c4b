import type { BrokerAddress } from "@naru/connection";
import { isErrorNamed, type Network, type NetworkError } from "@naru/runtime";

/** How long a port has to refuse or to take a connection. */
const PROBE_MS = 1_000;

/**
 * Connects and hangs up. A refusal comes from a machine that is there and on which nobody listens.
 */
export async function probePort(
  network: Network,
  { host, port }: BrokerAddress,
): Promise<"accepted" | "refused" | "silent"> {
  const nobody = { receiveInto: () => undefined, received() {}, drained() {}, closed() {} };
  try {
    const connection = await network.connect({ host, port, timeoutMs: PROBE_MS }, nobody);
    connection.destroy();
    return "accepted";
  } catch (error) {
    const isRefused =
      isErrorNamed(error, "NetworkError") && (error as NetworkError).code === "ECONNREFUSED";
    return isRefused ? "refused" : "silent";
  }
}
