/**
 * `naru-journal`, format version 1. Integers are big-endian. The first 4 KiB block is the header.
 * Each frame starts on a block of its own, so that a torn write damages no earlier frame.
 *
 *   header  crc:uint32 version:int32 journalId:int64 firstSequence:int64
 *           fileBytes:int32
 *   frame   crc:uint32 length:int32  journalId:int64 sequence:int64  entry...
 *   entry   key:int32 generation:int32 baseOffset:int64 endOffset:int64 position:int32 length:int32
 *           bytes
 *
 * An entry is a copy of bytes of a segment file. Each CRC-32C covers the rest of its header or
 * frame. Frames below `firstSequence` are obsolete. The journal id is random, so records that a
 * client sends cannot pass for a frame. The header lies in one sector, which a disk writes
 * atomically.
 *
 * `fileBytes` is a size that the file has durably reached, or 0, and reveals a file that was cut
 * short. It is outside the CRC, so that older versions of Naru can read the header.
 *
 * Not detected: damage to the last frame, which looks like a torn write.
 */
import { crc32c, int64At, putInt32, putInt64 } from "@naru/protocol";

export const JOURNAL_FILE = "naru-journal";
export const JOURNAL_VERSION = 1;
export const BLOCK_BYTES = 4_096;
/** The size of the journal's header, and of the start of a frame. */
export const HEAD_BYTES = 24;
export const ENTRY_HEAD_BYTES = 32;

/** No marker has this generation, so a replay skips the entry. */
const CANCELLED_GENERATION = -1;

export interface JournalHeader {
  readonly version: number;
  readonly journalId: number;
  readonly firstSequence: number;
}

/** Identifies the log of an entry. The log's marker file has the same values in its name. */
export interface LogKey {
  readonly key: number;
  /** Increases when the log's earlier entries must no longer be replayed. */
  readonly generation: number;
}

export interface EntryHead extends LogKey {
  /** The base offset of the segment. */
  readonly baseOffset: number;
  /** One past the last record of the entry. */
  readonly endOffset: number;
  /** Where the bytes belong in the segment file. */
  readonly position: number;
  readonly lengthBytes: number;
}

export interface Entry extends EntryHead {
  readonly bytes: Uint8Array;
}

export interface JournalContent {
  /** The entries up to the first missing frame, oldest first. */
  readonly entries: readonly Entry[];
  /** Whether a frame is missing although a later one exists, or the file was cut short. */
  readonly hasGap: boolean;
}

/** Returns `bytes`, rounded up to whole blocks. */
export function paddedBytes(bytes: number): number {
  return Math.ceil(bytes / BLOCK_BYTES) * BLOCK_BYTES;
}

export function encodeHeader({ version, journalId, firstSequence }: JournalHeader): Uint8Array {
  const header = new Uint8Array(HEAD_BYTES);
  putInt32(header, 4, version);
  seal(header, { journalId, sequence: firstSequence });
  return header;
}

/** Returns the header's `fileBytes` field, which belongs at position `HEAD_BYTES`. */
export function encodeFileBytes(fileBytes: number): Uint8Array {
  const field = new Uint8Array(4);
  putInt32(field, 0, fileBytes);
  return field;
}

/** Returns undefined for a file without an intact header. */
export function decodeHeader(file: Buffer): JournalHeader | undefined {
  if (file.length < HEAD_BYTES || !isIntact(file.subarray(0, HEAD_BYTES))) return undefined;
  const version = file.readInt32BE(4);
  return { version, journalId: int64At(file, 8), firstSequence: int64At(file, 16) };
}

export function putEntryHead(frame: Uint8Array, at: number, entry: EntryHead): void {
  putInt32(frame, at, entry.key);
  putInt32(frame, at + 4, entry.generation);
  putInt64(frame, at + 8, entry.baseOffset);
  putInt64(frame, at + 16, entry.endOffset);
  putInt32(frame, at + 24, entry.position);
  putInt32(frame, at + 28, entry.lengthBytes);
}

/** Marks the entry at `at` as one that must never be replayed. Seal the frame afterwards. */
export function cancelEntry(frame: Uint8Array, at: number): void {
  putInt32(frame, at + 4, CANCELLED_GENERATION);
}

/** Fills in the start of a frame that already holds its entries. */
export function sealFrame(frame: Uint8Array, id: { journalId: number; sequence: number }): void {
  putInt32(frame, 4, frame.length);
  seal(frame, id);
}

/** Returns the entries that are not obsolete. */
export function readEntries(file: Buffer, header: JournalHeader): JournalContent {
  const frames = readFrames(file, header);
  const entries: Entry[] = [];
  for (let sequence = header.firstSequence; frames.size > 0; sequence += 1) {
    const frame = frames.get(sequence);
    if (frame === undefined || !parseEntriesInto(frame, entries)) return { entries, hasGap: true };
    frames.delete(sequence);
  }
  const isTruncated = file.length < BLOCK_BYTES || file.length < file.readInt32BE(HEAD_BYTES);
  return { entries, hasGap: isTruncated };
}

/** Returns the entries of all intact frames, including obsolete ones, oldest first. */
export function readAllEntries(file: Buffer, header: JournalHeader): Entry[] {
  const frames = readFrames(file, { ...header, firstSequence: 0 });
  const entries: Entry[] = [];
  for (const [, frame] of [...frames].toSorted(([a], [b]) => a - b))
    parseEntriesInto(frame, entries);
  return entries.filter(({ generation }) => generation !== CANCELLED_GENERATION);
}

/** Returns the frames by sequence number. The file is a ring, so every block is examined. */
function readFrames(file: Buffer, header: JournalHeader): Map<number, Buffer> {
  const frames = new Map<number, Buffer>();
  for (let at = BLOCK_BYTES; at + HEAD_BYTES <= file.length; at += BLOCK_BYTES) {
    const frame = frameAt(file.subarray(at), header);
    if (frame !== undefined) frames.set(int64At(frame, 16), frame);
  }
  return frames;
}

function frameAt(rest: Buffer, { journalId, firstSequence }: JournalHeader): Buffer | undefined {
  if (int64At(rest, 8) !== journalId || int64At(rest, 16) < firstSequence) return undefined;
  const lengthBytes = rest.readInt32BE(4);
  if (lengthBytes < HEAD_BYTES || lengthBytes > rest.length) return undefined;
  const frame = rest.subarray(0, lengthBytes);
  return isIntact(frame) ? frame : undefined;
}

/** Returns false for a frame that does not consist of whole entries. */
function parseEntriesInto(frame: Buffer, entries: Entry[]): boolean {
  for (let at = HEAD_BYTES; at < frame.length;) {
    const start = at + ENTRY_HEAD_BYTES;
    if (start > frame.length) return false;
    const position = frame.readInt32BE(at + 24);
    const lengthBytes = frame.readInt32BE(at + 28);
    if (position < 0 || lengthBytes < 0 || start + lengthBytes > frame.length) return false;

    entries.push({
      key: frame.readInt32BE(at),
      generation: frame.readInt32BE(at + 4),
      baseOffset: int64At(frame, at + 8),
      endOffset: int64At(frame, at + 16),
      position,
      lengthBytes,
      bytes: frame.subarray(start, start + lengthBytes),
    });
    at = start + lengthBytes;
  }

  return true;
}

function seal(bytes: Uint8Array, id: { journalId: number; sequence: number }): void {
  putInt64(bytes, 8, id.journalId);
  putInt64(bytes, 16, id.sequence);
  putInt32(bytes, 0, crc32c(bytes.subarray(4)));
}

function isIntact(bytes: Buffer): boolean {
  return bytes.readUInt32BE(0) === crc32c(bytes.subarray(4)) >>> 0;
}
