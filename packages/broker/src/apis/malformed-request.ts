/** Kafka's default message for INVALID_REQUEST, used for unknown resource types and key types. */
export const MALFORMED_REQUEST =
  "This most likely occurs because of a request being malformed by the client library or the " +
  "message was sent to an incompatible broker. See the broker logs for more details.";
