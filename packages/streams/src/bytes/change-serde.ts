/**
 * The serde for the repartition topic of a grouped table (KIP-904). The last byte identifies the
 * format:
 *
 *   old value                                          00
 *   new value                                          01
 *   length of the new value (varint), new value, old   02
 */
import type { Serde } from "@naru/client";
import { VarintCursor } from "@naru/protocol";
import type { Change } from "../stream-record.ts";
import { bufferOf, bytesOf, type Bytes } from "./bytes.ts";
import { serializeSync, type AnySerde } from "./codec.ts";
import { registerWrapper } from "./prepared-serde.ts";

export function changeSerde(inner: AnySerde): Serde<Change> {
  return registerWrapper<Serde<Change>>(inner, {
    serialize: ({ newValue, oldValue }, to) => {
      const write = (value: unknown): Bytes => bytesOf(serializeSync(inner, value, to));
      if (newValue === null) return bufferOf(`${write(oldValue)}\x00`);
      const newValueBytes = write(newValue);
      if (oldValue === null) return bufferOf(`${newValueBytes}\x01`);
      return bufferOf(
        `${unsignedVarint(newValueBytes.length * 2)}${newValueBytes}${write(oldValue)}\x02`,
      );
    },
    deserialize: (bytes, from) => {
      const read = (start: number, end: number): unknown =>
        inner.deserialize(bytes.subarray(start, end), from);

      const formatByte = bytes.at(-1);
      if (formatByte === 0) return { newValue: null, oldValue: read(0, -1) };
      if (formatByte === 1) return { newValue: read(0, -1), oldValue: null };
      if (formatByte !== 2)
        throw new RangeError(`a table's change ends in ${formatByte}, expected 0, 1 or 2.`);

      const cursor = new VarintCursor(bytes, 0);
      const oldValueStart = cursor.varint() + cursor.position;
      return { newValue: read(cursor.position, oldValueStart), oldValue: read(oldValueStart, -1) };
    },
  });
}

function unsignedVarint(value: number): Bytes {
  if (value < 128) return String.fromCharCode(value);
  return String.fromCharCode((value & 127) | 128) + unsignedVarint(value >>> 7);
}
