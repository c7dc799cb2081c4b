import type { Random } from "../random.ts";

const TWO_TO_32 = 2 ** 32;

/** A seeded xoshiro128** generator. Its initial state is a hash of the seed. */
export class SimulatedRandom implements Random {
  readonly #seed: string;
  readonly #state: Uint32Array;

  constructor(seed: number | string, state: Uint32Array = stateOf(String(seed))) {
    this.#seed = String(seed);
    this.#state = state;
  }

  /** Creates a stream with a given generator state, for comparison with a reference. */
  static fromState(state: readonly [number, number, number, number]): SimulatedRandom {
    return new SimulatedRandom(state.join(), Uint32Array.from(state));
  }

  next(): number {
    return ((this.#uint32() >>> 5) * 2 ** 26 + (this.#uint32() >>> 6)) / 2 ** 53;
  }

  integer(limit: number): number {
    // Always one draw. With rejection sampling, the number of draws would depend on their values.
    return Math.floor((this.#uint32() / TWO_TO_32) * limit);
  }

  bytes(target: Uint8Array): Uint8Array {
    for (let at = 0; at < target.length; at += 1) target[at] = this.#uint32() & 0xff;
    return target;
  }

  /** Returns a new stream that is independent of earlier draws from this one. */
  fork(name: string): SimulatedRandom {
    return new SimulatedRandom(`${this.#seed}/${name}`);
  }

  #uint32(): number {
    const state = this.#state;
    const [a, b, c, d] = [state[0]!, state[1]!, state[2]!, state[3]!];
    const result = Math.imul(rotateLeft(Math.imul(b, 5), 7), 9) >>> 0;
    state[2] = c ^ a;
    state[3] = d ^ b;
    state[1] = b ^ state[2];
    state[0] = a ^ state[3];
    state[2] = state[2] ^ (b << 9);
    state[3] = rotateLeft(state[3], 11);
    return result;
  }
}

function rotateLeft(value: number, bits: number): number {
  return (value << bits) | (value >>> (32 - bits));
}

/** Hashes a seed to four well-mixed words, which are never all zero. */
function stateOf(seed: string): Uint32Array {
  let hash = 0x811c_9dc5;
  for (let at = 0; at < seed.length; at += 1) {
    hash = Math.imul(hash ^ seed.charCodeAt(at), 0x0100_0193);
    hash = rotateLeft(hash, 13);
  }
  const state = new Uint32Array(4);
  for (let at = 0; at < state.length; at += 1) {
    // The MurmurHash3 finalizer, applied to a counter.
    hash = (hash + 0x9e37_79b9) | 0;
    let word = Math.imul(hash ^ (hash >>> 16), 0x85eb_ca6b);
    word = Math.imul(word ^ (word >>> 13), 0xc2b2_ae35);
    state[at] = word ^ (word >>> 16);
  }
  if (state.every((word) => word === 0)) state[0] = 1;
  return state;
}
