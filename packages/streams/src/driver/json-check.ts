import { isPlainData } from "@naru/client/parts";
import type { AnySerde } from "../bytes/codec.ts";
import { isLossy, lossMessage } from "../bytes/internal-serdes.ts";
import { describeJsonLoss } from "../bytes/json-loss.ts";
import { typedJson } from "../bytes/typed-json.ts";

/** Wraps a serde so that it throws for a value that does not survive a JSON round trip. */
export function withJsonLossCheck(serde: AnySerde): AnySerde {
  if (isLossy(serde)) return serde;
  return {
    deserialize: (bytes, from) => serde.deserialize(bytes, from),
    serialize(value, to) {
      const payload = serde.serialize(value, to);
      if (typeof payload !== "string" || isPlainData(value)) return payload;
      if (serde !== typedJson && payload !== plainJson(value)) return payload;
      const part = to.isKey ? "key" : "value";
      // Deserialize with the serde, because a schema may restore the type, as zod's coerce.date()
      // does.
      const loss = describeJsonLoss(value, serde.deserialize(Buffer.from(payload), to), part);
      if (loss === undefined) return payload;
      throw new TypeError(lossMessage(to.topic, loss, part));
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
