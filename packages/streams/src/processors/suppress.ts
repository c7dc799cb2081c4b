import { decodeBufferedChange, encodeBufferedChange } from "../bytes/buffered-change.ts";
import { int64, int64At, type Bytes } from "../bytes/bytes.ts";
import { windowSizeMsOf } from "../bytes/windowed-serdes.ts";
import type { Steps } from "../state/steps.ts";
import type { Row } from "../state/storage.ts";
import type { Store } from "../state/store.ts";
import { punctuationRecord, type Change, type StreamRecord } from "../stream-record.ts";
import type { Lookup, NodeFactory } from "./node-context.ts";

/** Buffers a window's changes until `closeAfterMs` after its end, then forwards the last one. */
export function suppressUntilClosed(storeName: string, closeAfterMs: number): NodeFactory {
  return ({ name, task, forward, fail, inSteps }) => {
    const store = task.store(storeName);
    const horizon = task.horizon(storeName, name);
    const streamTime = horizon.limit(task.mark(`${storeName} time`));
    // The timestamp of a result is within its time window, or at the end of its session.
    const spanMs = windowSizeMsOf(store.options.spec.key) ?? 0;
    const encode = (value: unknown): Bytes | null =>
      value === null ? null : store.values.encode(value);
    const [first] = store.scan({ from: "" });
    /** The earliest end time of the buffered windows. */
    let earliestEnd = first === undefined ? Infinity : int64At(first.key, 0);

    const emit = (row: Row): void => {
      const { timestamp, headers, origin, newValue, oldValue } = decodeBufferedChange(row.value);
      const cause = { timestamp, headers, origin };
      try {
        const value = { newValue: decode(store, newValue), oldValue: decode(store, oldValue) };
        // Downstream nodes never received the window, so its deletion is not forwarded.
        if (newValue !== null)
          forward({ key: store.keyOf(row.key), value, timestamp, headers, origin });
      } catch (error) {
        fail({ key: null, value: null, ...cause }, error);
      }
      store.write(row.key, null, cause);
    };

    function* emitUpTo(lastEnd: number): Steps {
      for (const row of store.scan({ from: int64(earliestEnd) })) {
        earliestEnd = int64At(row.key, 0);
        if (earliestEnd > lastEnd) return;
        yield emit(row);
      }
      earliestEnd = Infinity;
    }

    const emitClosed = (cause: StreamRecord): void => {
      if (earliestEnd + closeAfterMs <= streamTime.value)
        inSteps(cause, emitUpTo(streamTime.value - closeAfterMs));
    };
    task.follow(horizon, {
      nextTime: () => earliestEnd + closeAfterMs,
      release: () => emitClosed(punctuationRecord(streamTime.value)),
      oldest: () =>
        earliestEnd === Infinity
          ? undefined
          : { timestamp: earliestEnd - spanMs, releaseTime: earliestEnd + closeAfterMs },
    });

    return (record) => {
      const change = record.value as Change;
      const key = store.rowKey(record.key);
      const end = int64At(key, 0);
      const buffered = store.row(key);
      const newValue = encode(change.newValue);
      const oldValue = encode(change.oldValue);
      const priorValue =
        buffered === undefined ? oldValue : decodeBufferedChange(buffered.value).priorValue;
      store.write(
        key,
        encodeBufferedChange({ ...record, priorValue, oldValue, newValue }, end),
        record,
      );
      streamTime.observe(record.timestamp);
      earliestEnd = Math.min(earliestEnd, end);
      emitClosed(record);
    };
  };
}

/** Returns a lookup that gives a buffered window's value from before it was suppressed. */
export function suppressedLookup(storeName: string, parent: Lookup): Lookup {
  return (context, version) => {
    const store = context.task.store(storeName);
    const get = parent(context, version);
    return (key) => {
      const buffered = store.row(store.rowKey(key));
      if (buffered === undefined) return get(key);
      const { priorValue } = decodeBufferedChange(buffered.value);
      return priorValue === null ? undefined : { value: decode(store, priorValue), timestamp: -1 };
    };
  };
}

function decode(store: Store, bytes: Bytes | null): unknown {
  return bytes === null ? null : store.values.decode(bytes);
}
