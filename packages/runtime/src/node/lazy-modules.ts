// Lazily loaded Node modules that most programs never need. Importing them would add several
// milliseconds and at least a megabyte to every startup.

/** Loads `node:tls`, which takes 4 MB with its root certificates. */
export function nodeTls(): typeof import("node:tls") {
  return process.getBuiltinModule("node:tls");
}

export function nodeDns(): typeof import("node:dns/promises") {
  return process.getBuiltinModule("node:dns/promises");
}

export function nodeThreads(): typeof import("node:worker_threads") {
  return process.getBuiltinModule("node:worker_threads");
}
