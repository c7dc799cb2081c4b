import type { Logger } from "./logging";

/** The credentials that each built-in mechanism needs. */
export type SASLMechanismOptionsMap = Record<
  "plain" | "scram-sha-256" | "scram-sha-512",
  { username: string; password: string }
> & {
  /** The provider is called for each connection, and again before the SASL session expires. */
  oauthbearer: { oauthBearerProvider: () => Promise<OauthbearerProviderResponse> };
  /** For brokers with a SASL mechanism named AWS. For Amazon MSK, use `oauthbearer`. */
  aws: {
    accessKeyId: string;
    secretAccessKey: string;
    sessionToken?: string;
    authorizationIdentity: string;
  };
};
/** The name of a built-in SASL mechanism. */
export type SASLMechanism = keyof SASLMechanismOptionsMap;
/** The options of one built-in SASL mechanism. */
export type SASLMechanismOptions<Name> = {
  [Each in SASLMechanism]: SASLMechanismOptionsMap[Each] & { mechanism: Each };
}[Name & SASLMechanism];
/** The `sasl` option for any built-in mechanism. */
export type SASLOptions = SASLMechanismOptions<SASLMechanism>;

/** The result of an `oauthBearerProvider`. */
export interface OauthbearerProviderResponse {
  /** The bearer token. */
  value: string;
}

/** A custom SASL mechanism. */
export type Mechanism = {
  /** The mechanism's name on the broker. Case-insensitive. */
  mechanism: string;
  authenticationProvider: (args: AuthenticationProviderArgs) => Authenticator;
};

/** One authentication exchange with one broker. A rejection fails the connection. */
export type Authenticator = { authenticate: () => Promise<void> };

/** The argument of a custom mechanism's `authenticationProvider`. */
export type AuthenticationProviderArgs = {
  /** Sends one message. Resolves to the parsed response, if `response` is given. */
  saslAuthenticate: <Parsed>(step: SaslAuthenticateArgs<Parsed>) => Promise<Parsed | void>;
  logger: Logger;
  host: string;
  port: number;
};

/** Requests and responses are prefixed with their length, as a big-endian int32. */
export type SaslAuthenticateArgs<Parsed> = {
  request: SaslAuthenticationRequest;
  response?: SaslAuthenticationResponse<Parsed>;
};
/** A message that a custom SASL mechanism sends. */
export type SaslAuthenticationRequest = { encode: () => Promise<Buffer> | Buffer };
/** The functions that read the broker's response to a custom SASL message. */
export type SaslAuthenticationResponse<Parsed> = {
  decode: (bytes: Buffer) => Promise<Buffer> | Buffer;
  parse: (decoded: Buffer) => Parsed;
};
