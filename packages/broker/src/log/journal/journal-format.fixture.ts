// Builds and reads journal files for tests.
import type { SimulatedDisk } from "@naru/runtime/simulated";
import {
  BLOCK_BYTES,
  ENTRY_HEAD_BYTES,
  HEAD_BYTES,
  decodeHeader,
  encodeHeader,
  putEntryHead,
  readEntries,
  sealFrame,
  type EntryHead,
  type JournalContent,
} from "./journal-format.ts";

export const JOURNAL = "/data/naru-journal";
export const header = { version: 1, journalId: 2 ** 47 + 5, firstSequence: 7 };

/** Returns an encoded entry. By default, it belongs at the start of log 1's first segment. */
export function entryOf(content: Uint8Array | string, head: Partial<EntryHead> = {}): Buffer {
  const bytes = Buffer.from(content);
  const entry = Buffer.concat([Buffer.alloc(ENTRY_HEAD_BYTES), bytes]);
  const location = { baseOffset: 0, endOffset: 1, position: 0, lengthBytes: bytes.length };
  putEntryHead(entry, 0, { key: 1, generation: 0, ...location, ...head });
  return entry;
}

/** Returns a journal with one frame in each block. By default, the frames are in sequence. */
export function fileOf(
  bodies: readonly Uint8Array[],
  { journalId = header.journalId, sequences = [] as readonly number[] } = {},
): Buffer {
  const file = Buffer.alloc((bodies.length + 1) * BLOCK_BYTES);
  file.set(encodeHeader(header));
  for (const [index, body] of bodies.entries()) {
    const frame = Buffer.concat([Buffer.alloc(HEAD_BYTES), body]);
    sealFrame(frame, { journalId, sequence: sequences[index] ?? header.firstSequence + index });
    file.set(frame, (index + 1) * BLOCK_BYTES);
  }
  return file;
}

/** Returns what a replay would find in the synced part of the journal. */
export function syncedJournal(disk: SimulatedDisk): JournalContent & { journalId: number } {
  const file = Buffer.from(disk.syncedFiles("/data", /^naru-journal$/)[0]!);
  const found = decodeHeader(file)!;
  return { ...readEntries(file, found), journalId: found.journalId };
}
