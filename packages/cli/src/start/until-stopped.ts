import type { Services } from "../services.ts";
import type { StartOutput } from "./start-output.ts";

/** A broker or a controller that runs. */
interface Running {
  readonly closed: Promise<void>;
  close(): Promise<void>;
}

/** Runs until a signal comes, or until its disk fails, and stops it cleanly. */
export async function untilStopped(
  running: Running,
  { stop }: Pick<Services, "stop">,
  io: StartOutput,
): Promise<number> {
  const stopped = new Promise<"stopped">((resolve) => {
    if (stop.aborted) resolve("stopped");
    stop.addEventListener("abort", () => resolve("stopped"));
  });
  await Promise.race([stopped, running.closed]);
  io.status("Stopping. Send a second signal to exit immediately.");
  await running.close();
  return 0;
}
