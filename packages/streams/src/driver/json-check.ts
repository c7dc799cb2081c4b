import type { AnySerde } from "../bytes/codec.ts";

/** Wraps a serde so that, if it writes JSON, it refuses a value that would come back changed. */
export function refusingJsonLoss(serde: AnySerde): AnySerde {
  return {
    deserialize: (bytes, from) => serde.deserialize(bytes, from),
    serialize(value, to) {
      const payload = serde.serialize(value, to);
      if (typeof payload !== "string" || payload !== plainJson(value)) return payload;
      const subject = to.isKey ? "key" : "value";
      const loss = lossIn(value, subject);
      // A schema may bring it back, as zod's coerce.date() does.
      if (
        loss === undefined ||
        loss === lossIn(serde.deserialize(Buffer.from(payload), to), subject)
      )
        return payload;
      throw new TypeError(
        `${to.topic}: ${loss}, which JSON does not give back. Use plain data, or name a serde: ` +
          `{ ${subject}: ... }.`,
      );
    },
  };
}

function plainJson(value: unknown): string | undefined {
  try {
    return JSON.stringify(value);
  } catch {
    return undefined;
  }
}

/** The first part of a value that JSON changes. A property that is undefined reads the same. */
function lossIn(value: unknown, path: string): string | undefined {
  if (value === null || ["string", "boolean"].includes(typeof value)) return undefined;
  if (typeof value === "number") return Number.isFinite(value) ? undefined : `${path} is ${value}`;
  if (typeof value !== "object") return `${path} is of type ${typeof value}`;
  if (Array.isArray(value))
    return value.map((item, index) => lossIn(item, `${path}[${index}]`)).find(Boolean);
  const prototype = Object.getPrototypeOf(value) as object | null;
  if (prototype !== null && Object.getPrototypeOf(prototype) !== null)
    return `${path} is a ${prototype.constructor.name}`;
  return Object.entries(value)
    .map(([key, item]) => lossIn(item ?? null, `${path}.${key}`))
    .find(Boolean);
}
