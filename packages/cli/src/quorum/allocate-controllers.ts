import { once } from "node:events";
import { createServer, type AddressInfo } from "node:net";
import { writeIdentity } from "@naru/broker/tools";
import { randomUuid } from "@naru/protocol";
import { messageOf } from "@naru/runtime";
import { boundHost, type QuorumContext } from "./kafka-controllers.ts";
import type { LocalController } from "./quorum-directory.ts";
import type { StartOptions } from "./quorum-options.ts";

const FIRST_NODE_ID = 100;
const FIRST_PORT = 9093;
const PORT_STEP = 100;
/** After an earlier run was killed, its controllers take a moment to exit and free their ports. */
const PORT_ATTEMPTS = 10;
const PORT_PAUSE_MS = 200;

/** The existing cluster to which new controllers are added. */
export interface ExistingCluster {
  readonly clusterId: string;
  readonly takenIds: readonly number[];
  /** The existing controller whose node ID and port the first new controller takes over. */
  readonly replacedController?: { readonly nodeId: number; readonly port: number } | undefined;
}

/**
 * Assigns node IDs and ports, saves them in the plan, and formats the directories of joining
 * controllers. Returns the first controller.
 */
export async function allocateControllers(
  context: QuorumContext,
  options: Pick<StartOptions, "host" | "join" | "port">,
  { clusterId, takenIds, replacedController }: ExistingCluster,
): Promise<LocalController> {
  const { host = "localhost", join, port = replacedController?.port ?? FIRST_PORT } = options;
  const count = options.host === undefined && join === undefined ? 3 : 1;
  const controllers = freeIds(count, takenIds, replacedController?.nodeId).map(
    (nodeId, index): LocalController => ({
      nodeId,
      port: port + index * PORT_STEP,
      state: index === 0 && join === undefined ? "voter" : "joining",
    }),
  );

  await context.directory.save({ clusterId, host, controllers });
  await checkPorts(context, controllers);

  const { runtime } = context.services;
  for (const { nodeId } of controllers.filter(({ state }) => state === "joining")) {
    const identity = { clusterId, nodeId, directoryId: randomUuid(runtime.random) };
    await writeIdentity(runtime, context.directory.dataDirOf({ nodeId }), identity);
  }
  return controllers[0]!;
}

function freeIds(count: number, takenIds: readonly number[], first: number | undefined): number[] {
  const ids = new Set(first === undefined ? [] : [first]);
  for (let id = FIRST_NODE_ID; ids.size < count; id += 1) if (!takenIds.includes(id)) ids.add(id);
  return [...ids];
}

/** Throws unless every controller's port is free, to avoid connecting to an unrelated process. */
export async function checkPorts(
  { directory, services }: QuorumContext,
  controllers: readonly LocalController[],
): Promise<void> {
  for (const { nodeId, port } of controllers) {
    for (let attempts = 1; ; attempts += 1) {
      try {
        await freePort(directory.plan.host, port);
        break;
      } catch (error) {
        if (attempts === PORT_ATTEMPTS) {
          const advice = "Stop the process that uses the port, or choose another --port or --host.";
          const message = `controller ${nodeId} cannot listen on port ${port} (${messageOf(error)}).`;
          throw new Error(`${message} ${advice}`, { cause: error });
        }
        await services.runtime.clock.after(PORT_PAUSE_MS);
      }
    }
  }
}

/** Checks that a port can be bound, and returns it. Port 0 selects any free port. */
export async function freePort(host: string, preferred: number): Promise<number> {
  // Java resolves localhost to the IPv4 address.
  const server = createServer().listen(
    preferred,
    host === "localhost" ? "127.0.0.1" : boundHost(host),
  );
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  server.close();
  return port;
}
