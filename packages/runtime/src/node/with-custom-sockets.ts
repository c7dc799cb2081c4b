import type { Runtime } from "../runtime.ts";
import type { CreateSocket } from "./custom-socket.ts";
import { NodeNetwork } from "./node-network.ts";

/** Returns the runtime with a network that opens its connections with `createSocket`. */
export function withCustomSockets(runtime: Runtime, createSocket: CreateSocket): Runtime {
  const { clock, crypto, disk, random, workers } = runtime;
  const network = new NodeNetwork({ receiveBy: "onread", createSocket });
  return { clock, crypto, disk, network, random, workers };
}
