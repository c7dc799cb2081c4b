export { apiCall, chooseVersion } from "./api-call.ts";
export type { ApiCall, BrokerVersions } from "./api-call.ts";
export { BrokerConnection } from "./broker-connection.ts";
export type { RequestMessage } from "./broker-connection.ts";
export type { BrokerAddress, ConnectionOptions } from "./connection-options.ts";
export { FetchSession, singleRequest } from "./fetch-session.ts";
export type { FetchedFrom } from "./fetch-session.ts";
export { FrameCollector } from "./frame-collector.ts";
export { apiVersionsCall, negotiate, SOFTWARE } from "./negotiate.ts";
export { openConnection } from "./open-connection.ts";
export { parseJaasConfig, readJaasConfig } from "./security/jaas-config.ts";
export type {
  CustomLogin,
  OAuthToken,
  PasswordLogin,
  SaslOptions,
  TokenLogin,
} from "./sasl/sasl-options.ts";
export { securityConfigs } from "./security/security-configs.ts";
export { securityOptions } from "./security/security-options.ts";
export type { SecurityOptions } from "./security/security-options.ts";
export { withCurrentStores } from "./security/store-reload.ts";
export { StoreReader } from "./security/stores.ts";
export type { ReadFile } from "./security/stores.ts";
export { mskIamToken } from "./sasl/msk-iam-token.ts";
export type { AwsCredentials, MskIamOptions } from "./sasl/msk-iam-token.ts";
export type { RequestWatch, SentRequest } from "./request-queue.ts";
export type { Exchange } from "./sasl/exchange.ts";
export { oauthBearerLogin } from "./sasl/oauth-bearer.ts";
export { scramLogin } from "./sasl/scram.ts";
export { endpointTokens } from "./sasl/token-endpoint.ts";
