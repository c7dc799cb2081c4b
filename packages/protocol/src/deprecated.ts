/**
 * Whether `crc32c` runs in a native addon.
 *
 * @deprecated Always "javascript": checksums use JavaScript and WebAssembly, and need no addon.
 */
export const crc32cImplementation: "native" | "javascript" = "javascript";
