/** Formats an address as Java does, which is the form in ACLs. `::1` becomes `0:0:0:0:0:0:0:1`. */
export function javaAddress(address: string): string {
  return address.includes(":") ? addressText(addressBytes(address)) : address;
}

/** Converts an IP address to 4 or 16 bytes for an Envelope request. Other text gives 0.0.0.0. */
export function addressBytes(address: string): Uint8Array {
  const dotted = /^(?:::ffff:)?(\d+\.\d+\.\d+\.\d+)$/i.exec(address)?.[1];
  if (dotted !== undefined) return Uint8Array.from(dotted.split("."), Number);
  if (!address.includes(":")) return new Uint8Array(4);
  const [head = [], tail = []] = address.split("::").map((half) =>
    half
      .split(":")
      .filter((group) => group !== "")
      .map((group) => Number.parseInt(group, 16)),
  );
  const zeros = Array.from({ length: 8 - head.length - tail.length }, () => 0);
  return Uint8Array.from(
    [...head, ...zeros, ...tail].flatMap((group) => [group >> 8, group & 0xff]),
  );
}

/** Formats a 4-byte or 16-byte address as Java does. */
export function addressText(bytes: Uint8Array): string {
  if (bytes.length !== 16) return bytes.subarray(0, 4).join(".");
  const groups = Array.from({ length: 8 }, (_, at) => (bytes[2 * at]! << 8) | bytes[2 * at + 1]!);
  return groups.map((group) => group.toString(16)).join(":");
}
