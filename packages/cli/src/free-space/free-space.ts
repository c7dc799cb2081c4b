import { resolve } from "node:path";
import { StoppedLogs, type Deletion, type SetAside, type TopicSize } from "@naru/broker/tools";
import { parseBytes } from "@naru/config";
import { bytesText } from "@naru/lab/tools";
import type { Io } from "../io.ts";
import { isConfirmed } from "../is-confirmed.ts";
import { preserveFileOwner } from "../preserve-file-owner.ts";
import { rejectFlag } from "../lab/flag-values.ts";
import type { Services } from "../services.ts";
import { table, type Column } from "../table.ts";
import type { FreeSpaceOptions } from "./free-space-options.ts";

const size: Column<{ readonly bytes: number }> = {
  title: "SIZE",
  isNumber: true,
  cell: ({ bytes }) => bytesText(bytes),
};
const topicColumns: Column<TopicSize>[] = [{ title: "TOPIC", cell: ({ topic }) => topic }, size];
const setAsideColumns: Column<SetAside>[] = [
  { title: "SET ASIDE", cell: ({ name }) => name },
  size,
];
const deletionColumns: Column<Deletion>[] = [
  { title: "PARTITION", cell: ({ name }) => name },
  {
    title: "RECORDS",
    cell: ({ beforeOffset }) =>
      beforeOffset === undefined ? "all" : `before offset ${beforeOffset}`,
  },
  size,
];

/** Runs `free-space`, which works on the files of a stopped broker. */
export async function freeSpace(
  options: FreeSpaceOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const { topic, bytes = "100MB" } = options;
  if (topic === undefined && options.bytes !== undefined)
    throw new Error("--bytes requires --topic.");
  const bytesMin = parseBytes(bytes) || rejectFlag("bytes", bytes, "a size such as 500MB or 10GB");

  const path = resolve(options.dataDir);
  const logs = new StoppedLogs(preserveFileOwner(services.runtime, path), path);
  try {
    const removedBytes = await logs.removeDeleted();
    if (removedBytes > 0) io.err(`Removed ${bytesText(removedBytes)} that were already deleted.`);
    if (topic !== undefined)
      return await deleteOldest(logs, await logs.plan(topic, bytesMin), options, io);
    for (const line of table(topicColumns, logs.topics())) io.out(line);
    io.err("To delete the oldest records of a topic, add --topic NAME.");
    printSetAside(logs.setAside(), io);
    return 0;
  } finally {
    logs.release();
  }
}

function printSetAside(entries: readonly SetAside[], io: Io): void {
  if (entries.length === 0) return;

  for (const line of ["", ...table(setAsideColumns, entries)]) io.out(line);
  io.err(
    "These entries are not loaded, but may be the last copy of their records. To free their space, move them to another volume.",
  );
}

async function deleteOldest(
  logs: StoppedLogs,
  deletions: readonly Deletion[],
  { topic, yes }: FreeSpaceOptions,
  io: Io,
): Promise<number> {
  if (deletions.length === 0) throw new Error(`Topic ${topic} has no records in this directory.`);
  for (const line of table(deletionColumns, deletions)) io.out(line);
  if (deletions.some(({ isReplicated }) => isReplicated)) {
    io.err(
      `Topic ${topic} is replicated. The other replicas also delete these records when this broker becomes their leader.`,
    );
  }

  if (deletions[0]!.mayBeCompacted)
    io.err(`Warning: topic ${topic} has been compacted, so these records may be current state.`);

  if (!yes && !(await isConfirmed("Permanently delete these records?", io))) {
    io.err("No records were deleted.");
    return 1;
  }
  for (const deletion of deletions) {
    io.out(`${deletion.name} now starts at offset ${await logs.delete(deletion)}.`);
  }
  io.err(
    "Start the broker, and lower retention.ms or retention.bytes before the disk fills again.",
  );
  return 0;
}
