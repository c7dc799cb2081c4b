import type { ErrorDefinition } from "./errors-definition.ts";

/** Errors about brokers, controllers, configuration and security, and general errors. */
export const clusterErrors = {
  UNKNOWN_SERVER_ERROR: {
    code: -1,
    retriable: false,
    description: "An internal server error occurred that has no more specific code.",
  },
  NONE: {
    code: 0,
    retriable: false,
    description: "No error.",
  },
  REQUEST_TIMED_OUT: {
    code: 7,
    retriable: true,
    description: "The request did not complete within its timeout. It may still take effect.",
  },
  BROKER_NOT_AVAILABLE: {
    code: 8,
    retriable: false,
    description: "The broker is unavailable.",
  },
  STALE_CONTROLLER_EPOCH: {
    code: 11,
    retriable: false,
    description: "The request came from a controller that has been replaced.",
  },
  NETWORK_EXCEPTION: {
    code: 13,
    retriable: true,
    description: "The connection closed before the response arrived.",
  },
  TOPIC_AUTHORIZATION_FAILED: {
    code: 29,
    retriable: false,
    description: "The principal is not authorized for this operation on the topic.",
  },
  GROUP_AUTHORIZATION_FAILED: {
    code: 30,
    retriable: false,
    description: "The principal is not authorized for this operation on the group.",
  },
  CLUSTER_AUTHORIZATION_FAILED: {
    code: 31,
    retriable: false,
    description: "The principal is not authorized for this operation on the cluster.",
  },
  UNSUPPORTED_SASL_MECHANISM: {
    code: 33,
    retriable: false,
    description: "This SASL mechanism is not enabled on the listener.",
  },
  ILLEGAL_SASL_STATE: {
    code: 34,
    retriable: false,
    description: "The request is not valid at this stage of SASL authentication.",
  },
  UNSUPPORTED_VERSION: {
    code: 35,
    retriable: false,
    description: "The server does not support this version of the request.",
  },
  INVALID_CONFIG: {
    code: 40,
    retriable: false,
    description: "A configuration key or value is invalid.",
  },
  NOT_CONTROLLER: {
    code: 41,
    retriable: true,
    description: "This node is not the active controller.",
  },
  INVALID_REQUEST: {
    code: 42,
    retriable: false,
    description: "The request is inconsistent or lacks a required field.",
  },
  POLICY_VIOLATION: {
    code: 44,
    retriable: false,
    description: "The request violates a policy configured on the server.",
  },
  TRANSACTIONAL_ID_AUTHORIZATION_FAILED: {
    code: 53,
    retriable: false,
    description: "The principal is not authorized to use this transactional ID.",
  },
  SECURITY_DISABLED: {
    code: 54,
    retriable: false,
    description: "ACLs cannot be managed because the broker has no authorizer.",
  },
  OPERATION_NOT_ATTEMPTED: {
    code: 55,
    retriable: false,
    description: "The operation was skipped because another part of the request failed.",
  },
  SASL_AUTHENTICATION_FAILED: {
    code: 58,
    retriable: false,
    description: "The credentials were not accepted.",
  },
  DELEGATION_TOKEN_AUTH_DISABLED: {
    code: 61,
    retriable: false,
    description: "Delegation tokens are not enabled.",
  },
  DELEGATION_TOKEN_NOT_FOUND: {
    code: 62,
    retriable: false,
    description: "The delegation token does not exist.",
  },
  DELEGATION_TOKEN_OWNER_MISMATCH: {
    code: 63,
    retriable: false,
    description: "The principal is neither the owner nor a renewer of the delegation token.",
  },
  DELEGATION_TOKEN_REQUEST_NOT_ALLOWED: {
    code: 64,
    retriable: false,
    description:
      "Delegation token requests are not allowed with this connection's authentication method.",
  },
  DELEGATION_TOKEN_AUTHORIZATION_FAILED: {
    code: 65,
    retriable: false,
    description: "The principal is not authorized for this operation on delegation tokens.",
  },
  DELEGATION_TOKEN_EXPIRED: {
    code: 66,
    retriable: false,
    description: "The delegation token has expired.",
  },
  INVALID_PRINCIPAL_TYPE: {
    code: 67,
    retriable: false,
    description: "The principal type is not supported for this operation.",
  },
  STALE_BROKER_EPOCH: {
    code: 77,
    retriable: false,
    description: "The broker has registered again since it sent this request.",
  },
  THROTTLING_QUOTA_EXCEEDED: {
    code: 89,
    retriable: true,
    description: "The client has exceeded its quota and should back off.",
  },
  RESOURCE_NOT_FOUND: {
    code: 91,
    retriable: false,
    description: "A resource in the request does not exist.",
  },
  DUPLICATE_RESOURCE: {
    code: 92,
    retriable: false,
    description: "The request lists the same resource twice.",
  },
  UNACCEPTABLE_CREDENTIAL: {
    code: 93,
    retriable: false,
    description: "The new credential does not meet the server's requirements.",
  },
  INCONSISTENT_VOTER_SET: {
    code: 94,
    retriable: false,
    description: "The sender or the receiver is not in the expected set of voters.",
  },
  INVALID_UPDATE_VERSION: {
    code: 95,
    retriable: false,
    description: "The source or target version of the update is invalid.",
  },
  FEATURE_UPDATE_FAILED: {
    code: 96,
    retriable: false,
    description: "The feature levels could not be changed.",
  },
  PRINCIPAL_DESERIALIZATION_FAILURE: {
    code: 97,
    retriable: false,
    description: "The principal of a forwarded request could not be deserialized.",
  },
  SNAPSHOT_NOT_FOUND: {
    code: 98,
    retriable: false,
    description: "The metadata snapshot does not exist.",
  },
  POSITION_OUT_OF_RANGE: {
    code: 99,
    retriable: false,
    description: "The position is outside the snapshot.",
  },
  DUPLICATE_BROKER_REGISTRATION: {
    code: 101,
    retriable: false,
    description: "A running broker is already registered with this ID.",
  },
  BROKER_ID_NOT_REGISTERED: {
    code: 102,
    retriable: false,
    description: "No broker is registered with this ID.",
  },
  INCONSISTENT_CLUSTER_ID: {
    code: 104,
    retriable: false,
    description: "The request is for a different cluster.",
  },
  MISMATCHED_ENDPOINT_TYPE: {
    code: 114,
    retriable: false,
    description: "A request for a controller was sent to a broker, or the reverse.",
  },
  UNSUPPORTED_ENDPOINT_TYPE: {
    code: 115,
    retriable: false,
    description: "The endpoint type is not supported.",
  },
  UNKNOWN_CONTROLLER_ID: {
    code: 116,
    retriable: false,
    description: "No controller has this ID.",
  },
  UNKNOWN_SUBSCRIPTION_ID: {
    code: 117,
    retriable: false,
    description: "The client's metrics belong to an outdated or unknown subscription.",
  },
  TELEMETRY_TOO_LARGE: {
    code: 118,
    retriable: false,
    description: "The client's metrics exceed the broker's size limit.",
  },
  INVALID_REGISTRATION: {
    code: 119,
    retriable: false,
    description: "The controller rejected the broker's registration as invalid.",
  },
  INVALID_VOTER_KEY: {
    code: 125,
    retriable: false,
    description: "The receiving node is not the voter that the request names.",
  },
  DUPLICATE_VOTER: {
    code: 126,
    retriable: false,
    description: "The node is already a voter.",
  },
  VOTER_NOT_FOUND: {
    code: 127,
    retriable: false,
    description: "The node is not a voter.",
  },
  REBOOTSTRAP_REQUIRED: {
    code: 129,
    retriable: false,
    description: "The client's metadata is stale. It must reconnect to its bootstrap servers.",
  },
  CONTROLLER_ID_NOT_REGISTERED: {
    code: 136,
    retriable: false,
    description: "No controller with this id is registered.",
  },
} as const satisfies Record<string, ErrorDefinition>;
