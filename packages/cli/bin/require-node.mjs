// Exits if Node.js is too old. The files that import this one must also parse on such a version.
const NODE_MAJOR_MIN = 26;

if (Number.parseInt(process.versions.node) < NODE_MAJOR_MIN) {
  process.stderr.write(
    `naru: Node.js ${NODE_MAJOR_MIN} or later is required, but this is ${process.versions.node}.\n`,
  );
  process.exit(1);
}
