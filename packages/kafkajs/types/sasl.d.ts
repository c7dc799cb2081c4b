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
export type SASLMechanism = keyof SASLMechanismOptionsMap;
export type SASLMechanismOptions<Name> = {
  [Each in SASLMechanism]: SASLMechanismOptionsMap[Each] & { mechanism: Each };
}[Name & SASLMechanism];
export type SASLOptions = SASLMechanismOptions<SASLMechanism>;

export interface OauthbearerProviderResponse {
  /** The bearer token. */
  value: string;
}

/** A custom SASL mechanism. */
export type Mechanism = {
  /** The mechanism's name on the broker. Case-insensitive. */
  mechanism: string;
  authenticationProvider: (login: AuthenticationProviderArgs) => Authenticator;
};

/** One authentication exchange with one broker. A rejection fails the connection. */
export type Authenticator = { authenticate: () => Promise<void> };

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
export type SaslAuthenticationRequest = { encode: () => Promise<Buffer> | Buffer };
export type SaslAuthenticationResponse<Parsed> = {
  decode: (bytes: Buffer) => Promise<Buffer> | Buffer;
  parse: (decoded: Buffer) => Parsed;
};
