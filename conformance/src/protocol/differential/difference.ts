import type { FlatResponse } from "./normalize-response.ts";

/** A value that differs between the responses of the two brokers. */
export interface Difference extends LeafDifference {
  /** Scenario, seed and step. */
  readonly at: string;
  readonly api: string;
  readonly version: number;
  readonly request: unknown;
}

export interface LeafDifference {
  readonly path: string;
  /** The value in Naru's response. Either value is "missing" if the field is absent. */
  readonly naru: string;
  readonly kafka: string;
}

/**
 * Returns the paths at which two responses differ. If an error code differs, other differences in
 * the same structure are omitted.
 */
export function differencesOf(naru: FlatResponse, kafka: FlatResponse): LeafDifference[] {
  const found = allDifferences(naru, kafka);
  const errorCodePaths = found
    .filter(({ path }) => path.endsWith(ERROR_CODE))
    .map(({ path }) => path);
  return found.filter(
    ({ path }) =>
      !errorCodePaths.some(
        (code) => path !== code && path.startsWith(code.slice(0, code.length - ERROR_CODE.length)),
      ),
  );
}

const ERROR_CODE = "errorCode";

function allDifferences(naru: FlatResponse, kafka: FlatResponse): LeafDifference[] {
  const found: LeafDifference[] = [];
  for (const path of new Set([...naru.keys(), ...kafka.keys()])) {
    const naruValue = naru.get(path) ?? "missing";
    const kafkaValue = kafka.get(path) ?? "missing";
    if (naruValue !== kafkaValue) found.push({ path, naru: naruValue, kafka: kafkaValue });
  }
  return found;
}

const REQUEST_CHARACTERS_MAX = 700;

/** Formats a difference for a report. */
export function describe(difference: Difference): string {
  const { at, api, version, path, naru, kafka, request } = difference;
  const requestSummary = requestText(request);
  return `${at}: ${api} ${version} ${path}\n  naru:  ${naru}\n  kafka: ${kafka}\n  asked: ${requestSummary}`;
}

function requestText(request: unknown): string {
  const text = JSON.stringify(request, (_key, value: unknown) =>
    value instanceof Uint8Array ? `${value.length} bytes` : value,
  );
  return (text ?? "").slice(0, REQUEST_CHARACTERS_MAX);
}
