import { TextEncoder } from "@naru/runtime";

/**
 * The inner loop of `crc32c-folding.ts` as a WebAssembly module, because JavaScript has no SIMD:
 *
 *   do {
 *     block[target] ^= block[source + offsets[0]] ^ block[source + offsets[1]] ^ ...;
 *     source += 16;
 *     target += 16;
 *   } while (target < end);
 *
 * The module is assembled here in the binary format (WebAssembly Core Specification 2.0, chapter
 * 5), so that no compiler and no binary file are needed.
 */

export interface XorBlocks {
  /** 64 KiB of zero-initialized memory. The arguments of `xorBlocks` are offsets into it. */
  readonly memory: Uint8Array;
  readonly xorBlocks: (source: number, target: number, end: number) => void;
}

declare const WebAssembly: {
  Module: new (bytes: Uint8Array) => object;
  Instance: new (module: object) => {
    exports: { memory: { buffer: ArrayBuffer }; run: XorBlocks["xorBlocks"] };
  };
};

/** Returns undefined without WebAssembly (`--jitless`), SIMD, or address space for its memory. */
export function loadXorBlocks(offsets: readonly number[]): XorBlocks | undefined {
  try {
    const { exports } = new WebAssembly.Instance(new WebAssembly.Module(assembleModule(offsets)));
    return { memory: new Uint8Array(exports.memory.buffer), xorBlocks: exports.run };
  } catch {
    return undefined;
  }
}

const op = {
  loop: 0x03,
  end: 0x0b,
  branchIf: 0x0d,
  get: 0x20,
  set: 0x21,
  constant: 0x41,
  isLess: 0x49,
  add: 0x6a,
  /** The prefix of the next three opcodes. */
  simd: 0xfd,
  load: 0x00,
  store: 0x0b,
  xor: 0x51,
};
const type = { nothing: 0x40, function: 0x60, int32: 0x7f };
const section = { types: 1, functions: 3, memories: 5, exports: 7, code: 10 };
const kind = { function: 0, memory: 2 };
const MAGIC_AND_VERSION = [0x00, 0x61, 0x73, 0x6d, 1, 0, 0, 0];
const ONE_PAGE = [1, 1, 1];
const UNALIGNED = 0;

function assembleLoop(offsets: readonly number[]): number[] {
  const [source, target, end] = [0, 1, 2];
  const load = (local: number, offset: number): number[] =>
    [op.get, local, op.simd, op.load, UNALIGNED].concat(varint(offset));
  const step = (local: number): number[] => [op.get, local, op.constant, 16, op.add, op.set, local];
  return [
    [op.loop, type.nothing],
    [op.get, target],
    load(target, 0),
    ...offsets.map((offset) => load(source, offset).concat(op.simd, op.xor)),
    [op.simd, op.store, UNALIGNED, 0],
    step(source),
    step(target),
    [op.get, target, op.get, end, op.isLess, op.branchIf, 0],
    [op.end],
  ].flat();
}

function assembleModule(offsets: readonly number[]): Uint8Array {
  const encodeSection = (id: number, ...items: number[][]): number[] =>
    [id].concat(withSizePrefix([items.length, ...items.flat()]));
  const encodeName = (text: string): number[] =>
    withSizePrefix([...new TextEncoder().encode(text)]);
  const emptyVector = withSizePrefix([]);

  return Uint8Array.from(
    [
      MAGIC_AND_VERSION,
      encodeSection(section.types, [
        type.function,
        ...withSizePrefix([type.int32, type.int32, type.int32]),
        ...emptyVector,
      ]),
      encodeSection(section.functions, [0]),
      encodeSection(section.memories, ONE_PAGE),
      encodeSection(
        section.exports,
        [...encodeName("run"), kind.function, 0],
        [...encodeName("memory"), kind.memory, 0],
      ),
      encodeSection(
        section.code,
        withSizePrefix([...emptyVector, ...assembleLoop(offsets), op.end]),
      ),
    ].flat(),
  );
}

function withSizePrefix(bytes: readonly number[]): number[] {
  return [...varint(bytes.length), ...bytes];
}

function varint(value: number): number[] {
  return value < 0x80 ? [value] : [(value & 0x7f) | 0x80, ...varint(value >>> 7)];
}
