import type { Services } from "../services.ts";
import type { StartOutput } from "./start-output.ts";

/** A running broker or controller. */
interface RunningNode {
  readonly closed: Promise<void>;
  close(): Promise<void>;
}

/** Waits for a stop signal or a disk failure, and then closes the node. */
export async function untilStopped(
  node: RunningNode,
  { stop }: Pick<Services, "stop">,
  io: StartOutput,
): Promise<number> {
  const stopped = new Promise<"stopped">((resolve) => {
    if (stop.aborted) resolve("stopped");
    stop.addEventListener("abort", () => resolve("stopped"));
  });
  await Promise.race([stopped, node.closed]);
  io.status("Stopping. Send a second signal to exit immediately.");
  await node.close();
  return 0;
}
