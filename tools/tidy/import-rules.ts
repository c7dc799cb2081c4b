// The rooms of the house and who may know whom, as data. The lint configuration and the layer check
// both read these tables: each rule is written once, and seen in the editor and in `npm run check`.

const belowBrokerAndClient = [
  "@naru/runtime",
  "@naru/protocol",
  "@naru/config",
  "@naru/connection",
];

/** For each workspace package, the workspace packages that it may import. Imports point one way. */
export const packageLayers: Readonly<Record<string, readonly string[]>> = {
  "@naru/runtime": [],
  "@naru/protocol": ["@naru/runtime"],
  "@naru/config": ["@naru/runtime", "@naru/protocol"],
  "@naru/connection": ["@naru/runtime", "@naru/protocol", "@naru/config"],
  "@naru/broker": belowBrokerAndClient,
  "@naru/client": belowBrokerAndClient,
  "@naru/streams": [...belowBrokerAndClient, "@naru/client"],
  "@naru/kafkajs": [...belowBrokerAndClient, "@naru/client"],
  "@naru/listener": [...belowBrokerAndClient, "@naru/client"],
  "@naru/nestjs": [...belowBrokerAndClient, "@naru/client", "@naru/listener"],
  "@naru/monitor": [...belowBrokerAndClient, "@naru/client"],
  "@naru/console": [...belowBrokerAndClient, "@naru/client", "@naru/monitor"],
  "@naru/testing": [...belowBrokerAndClient, "@naru/broker", "@naru/client"],
  "@naru/lab": [...belowBrokerAndClient, "@naru/client", "@naru/monitor"],
  naru: [
    ...belowBrokerAndClient,
    "@naru/broker",
    "@naru/client",
    "@naru/listener",
    "@naru/monitor",
    "@naru/console",
    "@naru/streams",
    "@naru/testing",
    "@naru/lab",
  ],
};

/**
 * Packages that are installed in place of somebody else's. They have the version of that interface,
 * and no dependencies: the workspace packages that they import are bundled in.
 */
export const standIns: readonly string[] = ["@naru/kafkajs"];

/** Private folders at the root. They ship to nobody and may import any package. */
export const freeFolders: readonly string[] = [
  "conformance",
  "simulator",
  "bench",
  "examples",
  "tools",
];

/** For each folder of `packages/broker/src`, the sibling folders that it may import. */
export const brokerLayers: Readonly<Record<string, readonly string[]>> = {
  log: [],
  config: [],
  metadata: [],
  coordinator: ["metadata"],
  security: ["metadata"],
  controller: ["config", "metadata", "security"],
  partition: ["log", "metadata"],
  replication: ["log", "metadata", "controller", "partition"],
  network: ["metadata", "security"],
  apis: [
    "log",
    "config",
    "metadata",
    "coordinator",
    "security",
    "controller",
    "partition",
    "network",
  ],
  server: [
    "log",
    "config",
    "metadata",
    "coordinator",
    "security",
    "controller",
    "partition",
    "replication",
    "network",
    "apis",
  ],
};

/** Folders that touch the outside world: they may import `node:*` and use `process`. */
export const nodeFolders: readonly string[] = [
  "packages/runtime/src/node",
  "packages/protocol/src/compression",
  "packages/protocol/codegen",
  "packages/monitor/src/node",
  "packages/streams/src/node",
  "packages/lab/src/node",
  "packages/kafkajs/src/node",
  "packages/kafkajs/types",
  "packages/console",
  "packages/cli",
  ...freeFolders,
];

/**
 * Where the machine's clock and timers may be looked up. The rest of `runtime/src/node` takes them
 * from this one file, which fake timers do not reach; all others take a `Runtime`.
 */
export const clockPlaces: readonly string[] = [
  "packages/runtime/src/node/real-time.ts",
  ...freeFolders,
];

/** Kinds of test that use real files, sockets and processes; the quick tests do not. */
export const realTestSuffixes: readonly string[] = [
  ".golden.test.ts",
  ".cluster.test.ts",
  ".slow.test.ts",
];

/** What every test may import from Node, quick or not. */
export const testModules: readonly string[] = ["node:test", "node:assert/strict"];
