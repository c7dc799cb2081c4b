// Tracers identify a package by the directory after the last `node_modules` in its real path. pnpm
// and Yarn can keep an aliased package under its real name, so a second copy of the small files in
// this directory is shipped in `dist/node_modules/kafkajs`. Both copies use the same bundle.

/** Returns the nested copy's `Kafka`, or undefined if that copy is not needed or is missing. */
module.exports = function nestedKafka() {
  // A bundled module has no file name. If tracers saw both copies, they would duplicate spans.
  const { filename } = module;
  if (!filename || /[\\/]node_modules[\\/]kafkajs[\\/]src[\\/]/.test(filename)) return undefined;

  try {
    return require("../dist/node_modules/kafkajs/index.js").Kafka;
  } catch (error) {
    // A deployment tool may remove nested node_modules. Only tracing depends on the copy.
    if (error.code === "MODULE_NOT_FOUND") return undefined;
    throw error;
  }
};
