import type { Logger } from "./logging";

/** The credentials that each built-in mechanism needs. */
export type SASLMechanismOptionsMap = Record<
  "plain" | "scram-sha-256" | "scram-sha-512",
  { username: string; password: string }
> & {
  /** The provider is called for each connection, and before a session ends. */
  oauthbearer: { oauthBearerProvider: () => Promise<OauthbearerProviderResponse> };
  /** For brokers with the login module of that name. Amazon MSK takes `oauthbearer`. */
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

/** A SASL mechanism of your own. */
export type Mechanism = {
  /** Its name at the broker, in any case. */
  mechanism: string;
  authenticationProvider: (login: AuthenticationProviderArgs) => Authenticator;
};

/** One login at one broker. A rejection fails the connection. */
export type Authenticator = { authenticate: () => Promise<void> };

export type AuthenticationProviderArgs = {
  /** Sends one message. Resolves to the parsed response, if `response` is given. */
  saslAuthenticate: <Parsed>(step: SaslAuthenticateArgs<Parsed>) => Promise<Parsed | void>;
  logger: Logger;
  host: string;
  port: number;
};

/** The bytes of both directions begin with their length, as a big-endian int32. */
export type SaslAuthenticateArgs<Parsed> = {
  request: SaslAuthenticationRequest;
  response?: SaslAuthenticationResponse<Parsed>;
};
export type SaslAuthenticationRequest = { encode: () => Promise<Buffer> | Buffer };
export type SaslAuthenticationResponse<Parsed> = {
  decode: (bytes: Buffer) => Promise<Buffer> | Buffer;
  parse: (decoded: Buffer) => Parsed;
};
