import { ProtocolError } from "./error-classes.ts";

/** Creates the encoder's error for a field that is set but absent in this version, as in Java. */
export function unsupportedField(
  messageName: string,
  field: string,
  version: number,
  firstVersion: number,
): ProtocolError {
  const error = new ProtocolError(
    "UNSUPPORTED_VERSION",
    `${messageName} v${version}: ${field}: it is set, but this version does not have it.`,
  );
  return Object.assign(error, { field, firstVersion });
}

/** Creates the encoder's error for a null in a version where the field is not nullable. */
export function nullField(messageName: string, field: string, version: number): TypeError {
  return new TypeError(`${messageName} v${version}: ${field}: found null, expected a value.`);
}

/** Throws if the message does not have this version. */
export function checkVersion(
  messageName: string,
  version: number,
  low: number,
  high: number,
): void {
  if (version >= low && version <= high && Number.isInteger(version)) return;
  throw new TypeError(`${messageName}: found version ${version}, expected ${low} to ${high}.`);
}
