// Modules of Node that most programs never need. Each is loaded at its first use, for an import
// would cost every start some milliseconds and a megabyte or more.

/** `node:tls`: with the root certificates it takes 4 MB. */
export function nodeTls(): typeof import("node:tls") {
  return process.getBuiltinModule("node:tls");
}

/** `node:dns/promises`. */
export function nodeDns(): typeof import("node:dns/promises") {
  return process.getBuiltinModule("node:dns/promises");
}

/** `node:worker_threads`. */
export function nodeThreads(): typeof import("node:worker_threads") {
  return process.getBuiltinModule("node:worker_threads");
}
