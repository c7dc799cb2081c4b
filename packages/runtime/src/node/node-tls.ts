/** `node:tls`, loaded at its first use: with the root certificates it takes 4 MB. */
export function nodeTls(): typeof import("node:tls") {
  return process.getBuiltinModule("node:tls");
}
