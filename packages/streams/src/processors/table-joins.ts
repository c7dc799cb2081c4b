import { deriveRecord, type Change } from "../stream-record.ts";
import { NULL_KEY_OR_VALUE } from "./aggregates.ts";
import type { Lookup, NodeFactory, UserFunction } from "./node-context.ts";
import type { Side } from "./unmatched-records.ts";
import { emitsUnmatched, type JoinKind } from "./window-join.ts";

export interface Join {
  readonly kind: JoinKind;
  /** (left, right, key) */
  readonly joiner: UserFunction;
}

/** Joins each stream record with the table row whose key is `rowKeyOf(key, value)`. */
export function joinStreamWithTable(
  { kind, joiner }: Join,
  lookup: Lookup,
  rowKeyOf: UserFunction,
): NodeFactory {
  return (context) => {
    const get = lookup(context, "latest");
    return (record) => {
      const { key, value } = record;
      if (value === null) return context.drop(record, NULL_KEY_OR_VALUE);
      const rowKey = rowKeyOf(key, value) ?? null;
      if (rowKey === null && kind === "join") return context.drop(record, NULL_KEY_OR_VALUE);
      const row = rowKey === null ? undefined : get(rowKey);
      if (row === undefined && kind === "join") return;
      context.forward(deriveRecord(record, key, joiner(value, row?.value ?? null, key)));
    };
  };
}

/** Creates one side of a table-table join, which joins each change with the other table's row. */
export function joinTableWithTable(
  join: Join,
  side: Side,
  other: Lookup,
  result: { readonly sendsOldValues: boolean },
): NodeFactory {
  return (context) => {
    // A downstream aggregate subtracts each old value, so it must equal a previously forwarded
    // result.
    const get = other(context, result.sendsOldValues ? "forwarded" : "latest");
    return (record) => {
      const { key } = record;
      const { newValue, oldValue } = record.value as Change;
      const row = get(key);
      if (
        row === undefined &&
        (!emitsUnmatched(join.kind, side) || (newValue ?? oldValue) === null)
      )
        return;

      const { value: otherValue, timestamp } = row ?? NO_ROW;
      const joinWithOther = (ownValue: unknown): unknown =>
        side === "left"
          ? joinedValue(join, key, ownValue, otherValue)
          : joinedValue(join, key, otherValue, ownValue);
      const change = {
        newValue: joinWithOther(newValue),
        oldValue: result.sendsOldValues ? joinWithOther(oldValue) : null,
      };

      context.forward(deriveRecord(record, key, change, Math.max(record.timestamp, timestamp)));
    };
  };
}

/** Reads a row of a join that has no store of its own. */
export function joinedLookup(join: Join, leftLookup: Lookup, rightLookup: Lookup): Lookup {
  return (context, version) => {
    const getLeft = leftLookup(context, version);
    const getRight = rightLookup(context, version);
    return (key) => {
      const left = getLeft(key) ?? NO_ROW;
      const right = getRight(key) ?? NO_ROW;
      const value = joinedValue(join, key, left.value, right.value);
      return value === null
        ? undefined
        : { value, timestamp: Math.max(left.timestamp, right.timestamp) };
    };
  };
}

const NO_ROW = { value: null, timestamp: -1 };

function joinedValue({ kind, joiner }: Join, key: unknown, left: unknown, right: unknown): unknown {
  const hasResult =
    left === null
      ? right !== null && emitsUnmatched(kind, "right")
      : right !== null || emitsUnmatched(kind, "left");
  return hasResult ? (joiner(left, right, key) ?? null) : null;
}
