import type { ConfigDefinition } from "@naru/config";

/** Configuration keys for SASL/OAUTHBEARER. */
export const oauthConfigs = {
  "sasl.oauthbearer.token.endpoint.url": {
    type: "string",
    default: null,
    importance: "medium",
    state: "has-effect",
    doc: "URL from which tokens are fetched. Must use `https:`, `file:`, or `http:` with a loopback address.",
  },
  "sasl.oauthbearer.scope": {
    type: "string",
    default: null,
    importance: "medium",
    state: "has-effect",
    doc: "Scope to request when fetching a token.",
  },
  "sasl.oauthbearer.scope.claim.name": {
    type: "string",
    default: "scope",
    importance: "low",
    state: "does-not-apply",
    doc: "Name of the claim that holds the scope. Naru ignores scopes and authorizes with ACLs.",
  },
  "sasl.oauthbearer.sub.claim.name": {
    type: "string",
    default: "sub",
    importance: "low",
    state: "has-effect",
    doc: "Name of the claim that holds the subject.",
  },
  "sasl.oauthbearer.expected.audience": {
    type: "list",
    default: "",
    importance: "high",
    state: "has-effect",
    doc: "Accepted token audiences. Required for OAUTHBEARER.",
  },
  "sasl.oauthbearer.expected.issuer": {
    type: "string",
    default: null,
    importance: "high",
    state: "has-effect",
    doc: "Accepted token issuer. Required for OAUTHBEARER.",
  },
  "sasl.oauthbearer.clock.skew.seconds": {
    type: "int",
    default: "30",
    importance: "low",
    state: "has-effect",
    doc: "Clock skew tolerated when validating tokens.",
  },
  "sasl.oauthbearer.jwks.endpoint.url": {
    type: "string",
    default: null,
    importance: "medium",
    state: "has-effect",
    doc: "URL of the issuer's signing keys (JWKS). Must use `https:`, `file:`, or `http:` with a loopback address.",
  },
  "sasl.oauthbearer.jwks.endpoint.refresh.ms": {
    type: "long",
    default: "3600000",
    importance: "low",
    state: "has-effect",
    doc: "Time that fetched signing keys are used before they are refreshed.",
  },
  "sasl.oauthbearer.jwks.endpoint.retry.backoff.ms": {
    type: "long",
    default: "100",
    importance: "low",
    state: "has-effect",
    doc: "Initial backoff before fetching the signing keys is retried.",
  },
  "sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms": {
    type: "long",
    default: "10000",
    importance: "low",
    state: "has-effect",
    doc: "Maximum backoff before fetching the signing keys is retried.",
  },
  "sasl.oauthbearer.jwt.retriever.class": {
    type: "class",
    default: "org.apache.kafka.common.security.oauthbearer.DefaultJwtRetriever",
    importance: "medium",
    state: "not-yet",
    doc: "Java class that fetches tokens. Naru cannot load Java classes.",
  },
  "sasl.oauthbearer.jwt.validator.class": {
    type: "class",
    default: "org.apache.kafka.common.security.oauthbearer.DefaultJwtValidator",
    importance: "medium",
    state: "has-effect",
    doc: "Java class that validates tokens. Only Kafka's default class and its BrokerJwtValidator are accepted.",
  },
  "sasl.oauthbearer.client.credentials.client.id": {
    type: "string",
    default: null,
    importance: "medium",
    state: "has-effect",
    doc: "Client ID for fetching tokens.",
  },
  "sasl.oauthbearer.client.credentials.client.secret": {
    type: "password",
    default: null,
    importance: "medium",
    state: "has-effect",
    doc: "Client secret for fetching tokens.",
  },
  "sasl.oauthbearer.assertion.algorithm": {
    type: "string",
    default: "RS256",
    valid: { kind: "one-of", values: ["ES256", "RS256"], ignoreCase: true },
    importance: "medium",
    state: "not-yet",
    doc: "Algorithm that signs an assertion. Naru does not sign assertions. It obtains tokens with client credentials or from a file.",
  },
  "sasl.oauthbearer.assertion.claim.aud": {
    type: "string",
    default: null,
    importance: "medium",
    state: "not-yet",
    doc: "Audience claim of an assertion. Naru does not sign assertions. It obtains tokens with client credentials or from a file.",
  },
  "sasl.oauthbearer.assertion.claim.exp.seconds": {
    type: "int",
    default: "300",
    valid: { kind: "range", min: 0, max: 86_400 },
    importance: "low",
    state: "not-yet",
    doc: "Seconds until an assertion expires. Naru does not sign assertions. It obtains tokens with client credentials or from a file.",
  },
  "sasl.oauthbearer.assertion.claim.iss": {
    type: "string",
    default: null,
    importance: "medium",
    state: "not-yet",
    doc: "Issuer claim of an assertion. Naru does not sign assertions. It obtains tokens with client credentials or from a file.",
  },
  "sasl.oauthbearer.assertion.claim.jti.include": {
    type: "boolean",
    default: "false",
    importance: "medium",
    state: "not-yet",
    doc:
      "Whether an assertion includes a unique ID. Naru does not sign assertions. It obtains " +
      "tokens with client credentials or from a file.",
  },
  "sasl.oauthbearer.assertion.claim.nbf.seconds": {
    type: "int",
    default: "60",
    valid: { kind: "range", min: 0, max: 3600 },
    importance: "low",
    state: "not-yet",
    doc:
      "Seconds before the current time at which an assertion becomes valid. Naru does not " +
      "sign assertions. It obtains tokens with client credentials or from a file.",
  },
  "sasl.oauthbearer.assertion.claim.sub": {
    type: "string",
    default: null,
    importance: "medium",
    state: "not-yet",
    doc: "Subject claim of an assertion. Naru does not sign assertions. It obtains tokens with client credentials or from a file.",
  },
  "sasl.oauthbearer.assertion.file": {
    type: "string",
    default: null,
    importance: "medium",
    state: "not-yet",
    doc: "Path of a pre-generated assertion. Naru does not sign assertions. It obtains tokens with client credentials or from a file.",
  },
  "sasl.oauthbearer.assertion.private.key.file": {
    type: "string",
    default: null,
    importance: "medium",
    state: "not-yet",
    doc:
      "Path of the private key that signs assertions. Naru does not sign assertions. It " +
      "obtains tokens with client credentials or from a file.",
  },
  "sasl.oauthbearer.assertion.private.key.passphrase": {
    type: "password",
    default: null,
    importance: "medium",
    state: "not-yet",
    doc:
      "Passphrase of the private key that signs assertions. Naru does not sign assertions. " +
      "It obtains tokens with client credentials or from a file.",
  },
  "sasl.oauthbearer.assertion.template.file": {
    type: "string",
    default: null,
    importance: "medium",
    state: "not-yet",
    doc:
      "Path of a file with claims to add to assertions. Naru does not sign assertions. It " +
      "obtains tokens with client credentials or from a file.",
  },
  "sasl.oauthbearer.allow.unverified.audience": {
    type: "boolean",
    default: "false",
    importance: "medium",
    state: "not-yet",
    doc:
      "Whether tokens with any audience are accepted. Naru always requires " +
      "sasl.oauthbearer.expected.audience.",
  },
  "sasl.oauthbearer.allow.unverified.issuer": {
    type: "boolean",
    default: "false",
    importance: "medium",
    state: "not-yet",
    doc:
      "Whether tokens with any issuer are accepted. Naru always requires " +
      "sasl.oauthbearer.expected.issuer.",
  },
} as const satisfies Record<string, ConfigDefinition>;
