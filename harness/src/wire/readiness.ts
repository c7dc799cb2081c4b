import { lastLines, type RunningProcess } from "../processes.ts";
import { PermanentError, until } from "../waiting.ts";
import { calls } from "./calls.ts";
import { type Address, WireConnection } from "./connection.ts";

const START_LIMIT_MS = 45_000;
const METADATA_VERSION = 7;

/** Waits until the broker appears in its own metadata. Throws if its process exits. */
export async function untilServing(address: Address, child: RunningProcess): Promise<void> {
  try {
    await until("an answering broker", START_LIMIT_MS, async () => {
      if (!child.isRunning) throw new PermanentError("the broker ended before it answered.");
      using connection = await WireConnection.open(address);
      const metadata = await connection.tryRequest(calls.metadata, METADATA_VERSION, {
        topics: [],
      });
      return metadata !== undefined && metadata.brokers.length > 0 ? true : undefined;
    });
  } catch (cause) {
    child.signal("SIGKILL");
    throw new Error(`the broker did not start.\n${lastLines(child.output)}`, { cause });
  }
}
