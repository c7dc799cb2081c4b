import type { ApiDefinition } from "./api-definition.ts";
import { apis, type ApiName } from "./generated/apis.ts";

/**
 * Pairs an API with its generated codecs, as an `ApiCall` of `@naru/connection`. It takes a name,
 * because bundlers cannot drop an unused call whose argument reads a property of `apis`.
 */
export function callOf<Encode, Decode>(
  name: ApiName,
  encode: Encode,
  decode: Decode,
): { readonly api: ApiDefinition; readonly encode: Encode; readonly decode: Decode } {
  return { api: apis[name], encode, decode };
}
