/**
 * The LZ4 frame format, version 1, as used by Kafka's clients.
 *
 *   ┌──────────────┬─────┬────┬──────────┬────┬──────────┬───────┬─ ─ ─ ─ ─┬──────────┐
 *   │ magic u32 LE │ FLG │ BD │ (size 8) │ HC │ size LE  │ block │         │ 0: end   │
 *   └──────────────┴─────┴────┴──────────┴────┴──────────┴───────┴─ ─ ─ ─ ─┴──────────┘
 *   FLG: 7-6 version (01) │ 5 blocks independent │ 4 block checksums │ 3 content size
 *        2 content checksum │ 0 dictionary
 *   BD:  6-4 maximum block size: 4 = 64 KiB ... 7 = 4 MiB
 *   size: the highest bit is set if the block is uncompressed
 *
 * Like the Java producer, the compressor writes independent 64 KiB blocks without checksums or
 * content size. The decompressor accepts any frame without a dictionary. Like the Java client, it
 * reads only the first frame.
 */
import { corruptInputResult, overBudgetResult, type Decompressed } from "./decompressed.ts";
import { type Lz4Block, lz4ContentBytes } from "./lz4-block-size.ts";
import { compressLz4Block, decompressLz4Blocks } from "./lz4-in-javascript.ts";
import { loadLz4 } from "./native-module.ts";

const MAGIC = 0x184d_2204;
/**
 * The frame header: magic, version 1 with independent blocks, 64 KiB block size, and the header
 * checksum (xxHash32 of FLG and BD).
 */
const HEADER = Uint8Array.of(0x04, 0x22, 0x4d, 0x18, 0x60, 0x40, 0x82);
const BLOCK_BYTES = 65_536;
const STORED_BIT = 0x8000_0000;
const SIZE_BYTES = 4;
const CHECKSUM_BYTES = 4;
const CONTENT_SIZE_BYTES = 8;
/** The smallest block size code, for 64 KiB. Each further code quadruples the size. */
const SMALLEST_BLOCK_CODE = 4;
/** The maximum compression ratio. Each extra length byte adds at most 255 bytes of output. */
const RATIO_MAX = 255;

/** Compresses into one frame. */
export function compressLz4(bytes: Uint8Array, compressBlock = blockCompressor()): Uint8Array {
  // An incompressible block is stored as is, so a frame is never much larger than its content.
  const blockCount = Math.ceil(bytes.length / BLOCK_BYTES);
  const frame = new Uint8Array(HEADER.length + bytes.length + (blockCount + 1) * SIZE_BYTES);
  const view = new DataView(frame.buffer);
  frame.set(HEADER, 0);
  let at = HEADER.length;
  for (let from = 0; from < bytes.length; from += BLOCK_BYTES) {
    const content = bytes.subarray(from, from + BLOCK_BYTES);
    const block = compressBlock(content);
    const isStored = block.length >= content.length;
    const written = isStored ? content : block;
    view.setUint32(at, isStored ? (written.length | STORED_BIT) >>> 0 : written.length, true);
    frame.set(written, at + SIZE_BYTES);
    at += SIZE_BYTES + written.length;
  }
  view.setUint32(at, 0, true);
  return frame.subarray(0, at + SIZE_BYTES);
}

function blockCompressor(): (content: Uint8Array) => Uint8Array {
  const native = loadLz4();
  if (native === undefined) return compressLz4Block;
  // The native module prefixes each block with its 4-byte uncompressed size.
  return (content) => native.compressSync(asBuffer(content)).subarray(SIZE_BYTES);
}

/** Decompresses the first frame. Checks its size against the budget before allocating. */
export function decompressLz4(
  bytes: Uint8Array,
  budgetBytes: number,
  decompressFrame = frameDecompressor(),
): Decompressed {
  const frame = measureFrame(bytes, budgetBytes);
  if (typeof frame === "string") return corruptInputResult(`lz4: ${frame}`);
  if (frame.contentBytes > budgetBytes)
    return overBudgetResult(`${frame.contentBytes}`, budgetBytes);
  try {
    return { ok: true, bytes: decompressFrame(bytes.subarray(0, frame.frameBytes), frame.blocks) };
  } catch (error) {
    return corruptInputResult(`lz4: ${(error as Error).message}`);
  }
}

function frameDecompressor(): (frame: Uint8Array, blocks: readonly Lz4Block[]) => Uint8Array {
  const native = loadLz4();
  return native === undefined
    ? decompressLz4Blocks
    : (frame) => native.decompressFrameSync(asBuffer(frame));
}

interface FrameMeasure {
  /** The size of the frame, including its end mark and checksum. */
  readonly frameBytes: number;
  /** An upper bound of the decompressed size, or the exact size if the bound exceeds the budget. */
  readonly contentBytes: number;
  readonly blocks: readonly Lz4Block[];
}

/** The frame layout, as decoded from FLG and BD. */
interface FrameHeader {
  readonly blockBytesMax: number;
  readonly blockTrailerBytes: number;
  readonly frameTrailerBytes: number;
  readonly firstBlockAt: number;
}

function readHeader(bytes: Uint8Array, view: DataView): FrameHeader | string {
  if (bytes.length < HEADER.length || view.getUint32(0, true) !== MAGIC) return "no frame";
  const flags = bytes[4]!;
  const blockCode = (bytes[5]! >> 4) & 0x07;
  if (flags >> 6 !== 1) return `frame version is ${flags >> 6}, expected 1`;
  if ((flags & 0x01) !== 0) return "the frame needs a dictionary";
  if (blockCode < SMALLEST_BLOCK_CODE) return `block size code is ${blockCode}, expected 4 to 7`;
  return {
    blockBytesMax: BLOCK_BYTES * 4 ** (blockCode - SMALLEST_BLOCK_CODE),
    blockTrailerBytes: (flags & 0x10) === 0 ? 0 : CHECKSUM_BYTES,
    frameTrailerBytes: (flags & 0x04) === 0 ? 0 : CHECKSUM_BYTES,
    firstBlockAt: HEADER.length + ((flags & 0x08) === 0 ? 0 : CONTENT_SIZE_BYTES),
  };
}

function measureFrame(bytes: Uint8Array, budgetBytes: number): FrameMeasure | string {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const header = readHeader(bytes, view);
  if (typeof header === "string") return header;

  const blocks: Lz4Block[] = [];
  let contentBytes = 0;
  let at = header.firstBlockAt;
  for (;;) {
    if (at + SIZE_BYTES > bytes.length) return "the frame is cut off";
    const size = view.getUint32(at, true);
    at += SIZE_BYTES;
    if (size === 0) break;

    const length = size & ~STORED_BIT;
    if (length > header.blockBytesMax || length > bytes.length - at) {
      return `block of ${length} bytes, with ${bytes.length - at} left`;
    }
    const isStored = size >= STORED_BIT;
    contentBytes += isStored ? length : Math.min(header.blockBytesMax, length * RATIO_MAX);
    blocks.push({ at, end: at + length, isStored });
    at += length + header.blockTrailerBytes;
  }

  const frameBytes = at + header.frameTrailerBytes;
  if (frameBytes > bytes.length) return "the frame's checksum is cut off";
  // Computing the exact size is slow, so do it only if the cheap bound exceeds the budget.
  if (contentBytes > budgetBytes) contentBytes = lz4ContentBytes(bytes, blocks);
  return { frameBytes, contentBytes, blocks };
}

function asBuffer(bytes: Uint8Array): Buffer {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}
