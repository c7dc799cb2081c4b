// Generated from schema/control/end-txn-marker.schema by `npm run gen`: change that file, not this one.
import { checkVersion } from "../messages-errors.ts";
import type { Reader } from "../reader.ts";
import type { Writer } from "../writer.ts";

/** The value of a control record that commits or aborts a transaction. Version 0. */
export interface EndTxnMarker {
  coordinatorEpoch: number;
}

/** The input of `encodeEndTxnMarker`. */
export interface EndTxnMarkerDraft {
  coordinatorEpoch: number;
}

/** Encodes the message. Throws if a non-ignorable field is set but absent in `version`. */
export function encodeEndTxnMarker(
  writer: Writer,
  draft: EndTxnMarkerDraft,
  version: number,
): void {
  checkVersion("EndTxnMarker", version, 0, 0);
  writer.int32(draft.coordinatorEpoch);
}

/** Decodes the message. Throws DecodeError if the bytes are invalid. */
export function decodeEndTxnMarker(reader: Reader, version: number): EndTxnMarker {
  reader.begin("EndTxnMarker", version, 0, 0);
  const coordinatorEpoch = reader.int32("coordinatorEpoch");
  return { coordinatorEpoch };
}
