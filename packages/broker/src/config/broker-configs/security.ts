import type { ConfigDefinition } from "@naru/config";

/** Configuration keys for authorization, principals and delegation tokens. */
export const securityConfigs = {
  "authorizer.class.name": {
    type: "string",
    default: "",
    importance: "low",
    state: "has-effect",
    doc: "Set to `org.apache.kafka.metadata.authorizer.StandardAuthorizer` to enforce ACLs. Other classes are rejected.",
  },
  "super.users": {
    type: "string",
    default: "",
    importance: "high",
    state: "has-effect",
    internal: true,
    doc: "Semicolon-separated principals that are allowed all operations, for example `User:admin;User:CN=naru`.",
  },
  "allow.everyone.if.no.acl.found": {
    type: "boolean",
    default: "false",
    importance: "high",
    state: "has-effect",
    internal: true,
    doc: "Whether all users can access a resource that has no ACLs. This includes the cluster resource and internal topics.",
  },
  "principal.builder.class": {
    type: "class",
    default: "org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder",
    importance: "medium",
    state: "not-yet",
    dynamic: "per-broker",
    doc: "Java class that determines the principal of a connection. Naru cannot load Java classes.",
  },
  "security.providers": {
    type: "string",
    default: null,
    importance: "low",
    state: "not-yet",
    doc: "Java security providers. Naru cannot load Java classes.",
  },
  "delegation.token.secret.key": {
    type: "password",
    default: null,
    importance: "medium",
    state: "not-yet",
    doc: "Secret that signs delegation tokens. Delegation tokens are not supported. Use OAUTHBEARER instead.",
  },
  "delegation.token.max.lifetime.ms": {
    type: "long",
    default: "604800000",
    valid: { kind: "range", min: 1 },
    importance: "medium",
    state: "not-yet",
    doc: "Maximum lifetime of a delegation token. Delegation tokens are not supported. Use OAUTHBEARER instead.",
  },
  "delegation.token.expiry.time.ms": {
    type: "long",
    default: "86400000",
    valid: { kind: "range", min: 1 },
    importance: "medium",
    state: "not-yet",
    doc: "Time after which a delegation token must be renewed. Delegation tokens are not supported. Use OAUTHBEARER instead.",
  },
  "delegation.token.expiry.check.interval.ms": {
    type: "long",
    default: "3600000",
    valid: { kind: "range", min: 1 },
    importance: "low",
    state: "not-yet",
    doc: "Interval at which expired delegation tokens are removed. Delegation tokens are not supported. Use OAUTHBEARER instead.",
  },
} as const satisfies Record<string, ConfigDefinition>;
