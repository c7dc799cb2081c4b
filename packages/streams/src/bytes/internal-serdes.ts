/**
 * A schema describes the input of a topic, and may transform it. Stores and repartition topics hold
 * its output, which must be read back as it was written. The schema still runs on each read, but
 * may only restore the type of a stored field (a Date from its string) or add a missing property (a
 * default added after the value was stored).
 */
import { isPlainData, isPlainObject, parseStored, stringifyJson } from "@naru/client/parts";
import { advise, type Logger } from "@naru/runtime";
import type { AnySerde, Serdes } from "./codec.ts";
import { describeJsonLoss } from "./json-loss.ts";
import { preparedSerde } from "./prepared-serde.ts";
import { typedJson } from "./typed-json.ts";

/** Set by `serdes.json`, in every copy of the client. */
const JSON_SERDE = Symbol.for("naru.serdes.json");

interface JsonSerdeInfo {
  readonly hasSchema: boolean;
  readonly lossy?: boolean;
  /** `parse` and `stringify` preserve large integers if the serde does. */
  readonly parse?: (text: string) => unknown;
  readonly stringify?: (value: unknown, isKey: boolean) => string;
  /** The same serde, which neither reads its JSON back nor revives dates. */
  readonly forState?: AnySerde;
  /** Like `forState.deserialize`, but revives dates. */
  readonly reviveState?: AnySerde["deserialize"];
}

type MaybeJson = AnySerde & { readonly [JSON_SERDE]?: JsonSerdeInfo };

/**
 * Returns the serdes that operators inherit from a source topic, which has validated the record.
 */
export function inheritedSerdes({ key, value }: Serdes): Serdes {
  return { key: toInternalSerde(key, "inherited"), value: toInternalSerde(value, "inherited") };
}

/** Adapts a serde from an operator's options. Its schema validates each write. */
export function adaptExplicitSerde(serde: AnySerde): AnySerde {
  return toInternalSerde(serde, "named");
}

function toInternalSerde(serde: MaybeJson, origin: "inherited" | "named"): MaybeJson {
  if (serde.synchronous !== undefined) return preparedSerde(serde);
  const forState = serde[JSON_SERDE]?.forState ?? serde;
  if (serde[JSON_SERDE]?.hasSchema !== true) return forState;

  const info = serde[JSON_SERDE];
  const { parse = JSON.parse, stringify = (value) => JSON.stringify(value), lossy = false } = info;
  // Existing rows of a named `z.date()` serde are read as strings, which must not change.
  const reader =
    origin === "named"
      ? forState
      : { deserialize: info.reviveState ?? serde.deserialize.bind(serde) };
  const deserialize: AnySerde["deserialize"] = (bytes, from) => {
    const stored: unknown = parse(bytes.toString());
    try {
      return withTypesOf(reader.deserialize(bytes, from), stored);
    } catch {
      // The output of a transform need not be valid input.
      return stored;
    }
  };

  const serialize: AnySerde["serialize"] = (value, to) => {
    if (origin === "named") return forState.serialize(value, to);
    const text = stringify(value, to.isKey);
    if (isPlainData(value)) return text;
    const part = to.isKey ? "key" : "value";
    const loss = describeJsonLoss(value, deserialize(Buffer.from(text), to), part);
    try {
      return loss === undefined ? text : forState.serialize(value, to);
    } catch (cause) {
      if (lossy) return text;
      throw new TypeError(lossMessage(to.topic, loss!, part), { cause });
    }
  };

  return { serialize, deserialize, [JSON_SERDE]: { hasSchema: false, lossy } };
}

/**
 * Returns `stored`, with each field replaced by the one from `parsed` if both have the same JSON.
 */
function withTypesOf(parsed: unknown, stored: unknown): unknown {
  if (isPlainObject(parsed) && isPlainObject(stored)) {
    const storedEntries = Object.entries(stored).map(([key, item]) => [
      key,
      withTypesOf(parsed[key], item),
    ]);
    const added = Object.entries(parsed).filter(
      ([key, item]) => !Object.hasOwn(stored, key) && item !== undefined,
    );
    return Object.fromEntries([...storedEntries, ...added]);
  }

  if (Array.isArray(parsed) && Array.isArray(stored))
    return stored.map((item, index) => withTypesOf(parsed[index], item));
  if (typeof parsed === "bigint") return String(parsed) === String(stored) ? parsed : stored;
  if (typeof parsed !== "object" || parsed === null) return stored;

  // A class instance may also have defaults for newer properties, so compare only the stored keys.
  const json = parseStored(stringifyJson(parsed));
  const isSame =
    isPlainObject(json) && isPlainObject(stored)
      ? Object.keys(stored).every((key) => stringifyJson(json[key]) === stringifyJson(stored[key]))
      : stringifyJson(json) === stringifyJson(stored);
  return isSame ? parsed : stored;
}

/** Wraps a JSON serde so that it warns once about a value that is read back as another type. */
export function withJsonLossWarning(serde: MaybeJson, logger: Logger): AnySerde {
  if (serde !== typedJson && serde[JSON_SERDE] === undefined) return serde;

  let checksLeft = LOSS_CHECK_COUNT_MAX;
  return withRoundTripCheck(serde, {
    applies: () => (checksLeft -= 1) >= 0,
    onLoss(message) {
      checksLeft = 0;
      advise({ logger }, "NARU_STREAMS_JSON_LOSS", `streams: ${message}`);
    },
  });
}

/** A check reads the value back, so only the first values that are not plain data are checked. */
const LOSS_CHECK_COUNT_MAX = 1_000;

interface RoundTripCheck {
  /** Returns whether to check a value that is not plain data. */
  readonly applies: (value: unknown, text: string) => boolean;
  readonly onLoss: (message: string) => void;
}

/** Wraps a serde so that it reads its own text back, unless it is `serdes.json` with `lossy`. */
export function withRoundTripCheck(serde: MaybeJson, check: RoundTripCheck): AnySerde {
  const info = serde[JSON_SERDE];
  if (info?.lossy === true) return serde;

  // Without a schema, the serde would only check again that the value is plain data.
  const stringify = info?.forState === serde && !info.hasSchema ? info.stringify : undefined;
  return {
    deserialize: (bytes, from) => serde.deserialize(bytes, from),
    serialize(value, to) {
      if (stringify !== undefined && isPlainData(value)) return stringify(value, to.isKey);

      const text = serde.serialize(value, to);
      if (typeof text !== "string" || isPlainData(value) || !check.applies(value, text))
        return text;

      const part = to.isKey ? "key" : "value";
      const loss = describeJsonLoss(value, serde.deserialize(Buffer.from(text), to), part);
      if (loss !== undefined) check.onLoss(lossMessage(to.topic, loss, part));
      return text;
    },
  };
}

function lossMessage(topic: string, loss: string, part: keyof Serdes): string {
  return (
    `${topic}: ${loss}, which does not survive a JSON round trip. Use plain data, or ` +
    `specify a serde: { ${part}: ... }. To accept the loss, use serdes.json with { lossy: true }.`
  );
}
