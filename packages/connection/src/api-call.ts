import type { ApiDefinition, Reader, Writer } from "@naru/protocol";

/** The definition of an API, with its request encoder and response decoder. */
export interface ApiCall<RequestDraft, Response> {
  readonly api: ApiDefinition;
  /** Writes the request body in the given version. */
  encode(writer: Writer, request: RequestDraft, version: number): void;
  /** Reads the response body of the given version. */
  decode(reader: Reader, version: number): Response;
}

/** Pairs an API with its codecs, so that the request and response are type-checked together. */
export function apiCall<RequestDraft, Response>(
  api: ApiDefinition,
  encode: (writer: Writer, request: RequestDraft, version: number) => void,
  decode: (reader: Reader, version: number) => Response,
): ApiCall<RequestDraft, Response> {
  return { api, encode, decode };
}

/** The versions that a broker supports, by API key. */
export type BrokerVersions = ReadonlyMap<number, { readonly min: number; readonly max: number }>;

/** Returns the highest version that both sides support, or undefined if there is none. */
export function chooseVersion(api: ApiDefinition, versions: BrokerVersions): number | undefined {
  const broker = versions.get(api.key);
  if (broker === undefined) return undefined;
  const version = Math.min(broker.max, api.maxStableVersion);
  return version >= Math.max(broker.min, api.minVersion) ? version : undefined;
}
