// Runs the unchanged end-to-end tests of @confluentinc/schemaregistry from the current directory.
const path = require("node:path");

module.exports = {
  rootDir: path.resolve("node_modules/@confluentinc/schemaregistry/dist/e2e"),
  haste: { retainAllFiles: true },
  testPathIgnorePatterns: [],
  testTimeout: 60_000,
  transform: {},
  modulePaths: [path.resolve("node_modules")],
  moduleNameMapper: {
    "^@confluentinc/kafka-javascript$|/test-constants$": path.join(
      __dirname,
      "e2e-environment.cjs",
    ),
  },
};
