/** The API types are defined in the network layer, which depends on no specific API. */
export type { EventualResponse, AnyApi, Api, RequestContext } from "../network/api.ts";
