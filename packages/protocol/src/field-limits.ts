/** The longest string that the protocol allows, in bytes. */
export const STRING_BYTES_MAX = 32_767;

/**
 * Represents Long.MAX_VALUE where Kafka uses it to mean "none". As a number it is 2^63, which is
 * greater than any other field value, because those must be safe integers.
 */
export const INT64_MAX_SENTINEL = 2 ** 63;
