import type { Serde } from "@naru/client";
import { bufferOf, bytesOf, int64, int64At, type Bytes } from "./bytes.ts";
import { serializeSync, type AnySerde } from "./codec.ts";
import { registerWrapper } from "./prepared-serde.ts";

/**
 * Window bounds in ms since the epoch. The end is exclusive for tumbling and hopping windows, and
 * inclusive for the others.
 */
export interface Window {
  readonly start: number;
  readonly end: number;
}

/** The key of a windowed aggregate. */
export interface Windowed<K> {
  readonly key: K;
  readonly window: Window;
}

/** Java's `WindowedSerdes`, for topics whose keys are windowed. */
export const windowedSerdes = {
  /** Encodes the key followed by the window start in eight bytes. `sizeMs` determines the end. */
  time<K>(inner: Serde<K>, sizeMs: number): Serde<Windowed<K>> {
    const serde = windowedSerde(
      inner,
      8,
      ({ start }) => int64(start),
      (bytes) => ({ start: int64At(bytes, 0), end: int64At(bytes, 0) + sizeMs }),
    );
    return Object.assign(serde, { windowSizeMs: sizeMs });
  },
  /** Encodes the key followed by the session's end and start, in eight bytes each. */
  session<K>(inner: Serde<K>): Serde<Windowed<K>> {
    return windowedSerde(
      inner,
      16,
      ({ start, end }) => int64(end) + int64(start),
      (bytes) => ({ start: int64At(bytes, 8), end: int64At(bytes, 0) }),
    );
  },
};

/** Returns the size of the window suffix that a serde appends to the key, or 0 if it has none. */
export function windowBytesOf(serde: AnySerde): number {
  return "windowBytes" in serde ? Number(serde.windowBytes) : 0;
}

/** Returns the window size from which a serde computes window ends, if it does not encode them. */
export function windowSizeMsOf(serde: AnySerde): number | undefined {
  return "windowSizeMs" in serde ? Number(serde.windowSizeMs) : undefined;
}

function windowedSerde<K>(
  inner: Serde<K>,
  windowBytes: number,
  write: (window: Window) => Bytes,
  read: (bytes: Bytes) => Window,
): Serde<Windowed<K>> & { readonly windowBytes: number } {
  return registerWrapper<ReturnType<typeof windowedSerde<K>>>(inner, {
    windowBytes,
    serialize: ({ key, window }, to) =>
      bufferOf(bytesOf(serializeSync(inner, key, to)) + write(window)),
    deserialize: (bytes, from) => {
      if (bytes.length < windowBytes) {
        throw new RangeError(
          `a windowed key has ${bytes.length} bytes, expected ${windowBytes} or more.`,
        );
      }

      const key = inner.deserialize(bytes.subarray(0, -windowBytes), from) as K;
      return { key, window: read(bytesOf(bytes.subarray(-windowBytes))) };
    },
  });
}
