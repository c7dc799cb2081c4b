import { once } from "node:events";
import * as net from "node:net";

/**
 * Listens on loopback and forwards to a port with an added round-trip time. A new connection takes
 * one more round trip, like a TCP handshake. Bandwidth and congestion control are not modeled.
 */
export async function startLatencyProxy(
  { port, targetPort }: { readonly port: number; readonly targetPort: number },
  roundTripMs: number,
): Promise<Disposable> {
  const server = net.createServer({ noDelay: true }, (client) => {
    const broker = net.connect({ host: "127.0.0.1", port: targetPort, noDelay: true });
    forward(client, broker, { delayMs: roundTripMs / 2, firstMs: performance.now() + roundTripMs });
    forward(broker, client, { delayMs: roundTripMs / 2, firstMs: 0 });
  });
  await once(server.listen(port, "127.0.0.1"), "listening");
  return { [Symbol.dispose]: () => void server.close() };
}

function forward(
  from: net.Socket,
  to: net.Socket,
  { delayMs, firstMs }: { readonly delayMs: number; readonly firstMs: number },
): void {
  const queue: { readonly dueMs: number; readonly chunk: Buffer | undefined }[] = [];
  // Node's timers can fire a millisecond early, which is the whole one-way delay of a 2 ms round
  // trip.
  const deliver = (): void => {
    while (queue.length > 0 && queue[0]!.dueMs <= performance.now()) {
      const { chunk } = queue.shift()!;
      if (chunk === undefined) to.end();
      else to.write(chunk);
    }
    if (queue.length === 0) return;
    const waitMs = queue[0]!.dueMs - performance.now();
    if (waitMs < 1) setImmediate(deliver);
    else setTimeout(deliver, waitMs);
  };
  const add = (chunk?: Buffer): void => {
    const dueMs = Math.max(performance.now(), firstMs) + delayMs;
    if (queue.push({ dueMs, chunk }) === 1) deliver();
  };
  from.on("data", add).on("close", () => add());
  // An error is followed by "close".
  from.on("error", () => {});
}
