import type { LookupFunction } from "node:net";

/**
 * Returns a DNS lookup whose addresses start at index `rotation`. Node tries a name's next address
 * only if the TCP connection fails, and not if the peer accepts it and then stays silent.
 */
export function rotatedLookup(rotation: number): LookupFunction {
  return (host, options, callback) => {
    process.getBuiltinModule("node:dns").lookup(host, { ...options, all: true }, (error, found) => {
      if (error !== null) return callback(error, []);

      const start = rotation % found.length;
      if (options.all === true) callback(null, [...found.slice(start), ...found.slice(0, start)]);
      else callback(null, found[start]!.address, found[start]!.family);
    });
  };
}
