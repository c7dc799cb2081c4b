import { poll, type NodeContext } from "./node-context.ts";

/** The free space that a controller needs to recover its metadata log. */
const CONTROLLER_BYTES_MIN = 1_048_576;

/** Resolves when a controller can start. Kafka truncates its metadata log on a full disk. */
export async function untilSpaceForController(context: NodeContext): Promise<void> {
  const { runtime, metadataPath } = context;

  await poll(context, "free disk space", async () => {
    const space = runtime.disk.space(metadataPath);
    if (space.usableBytes < 0 || space.usableBytes >= CONTROLLER_BYTES_MIN) return space;
    return `${metadataPath} has ${space.usableBytes} free bytes, and the controller needs ${CONTROLLER_BYTES_MIN}.`;
  });
}
