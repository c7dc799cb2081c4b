import type { BrokerAddress } from "@naru/connection";
import { isErrorNamed, type Network, type NetworkError } from "@naru/runtime";

/** Connection timeout of a probe. */
const PROBE_TIMEOUT_MS = 1_000;

/**
 * Connects and immediately disconnects. "refused" means that the host is up but the port is closed.
 */
export async function probePort(
  network: Network,
  { host, port }: BrokerAddress,
): Promise<"accepted" | "refused" | "silent"> {
  const receiver = { receiveInto: () => undefined, received() {}, drained() {}, closed() {} };
  try {
    const connection = await network.connect({ host, port, timeoutMs: PROBE_TIMEOUT_MS }, receiver);
    connection.destroy();
    return "accepted";
  } catch (error) {
    const isRefused =
      isErrorNamed(error, "NetworkError") && (error as NetworkError).code === "ECONNREFUSED";
    return isRefused ? "refused" : "silent";
  }
}
