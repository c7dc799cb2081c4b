import * as fs from "node:fs";
import * as path from "node:path";

const FILE_NAME = "THIRD-PARTY-LICENSES.txt";
/** Packages that state their licenses only in the opening comments of these files. */
const LICENSE_HEADERS = { "@bufbuild/protobuf": ["dist/esm/index.js", "dist/esm/wire/varint.js"] };

/** Writes the licenses of the npm packages that contain `sources`. Returns the file's name. */
export function writeLicenses(sources, outDir) {
  const packages = sources.flatMap(
    (file) => /^.*node_modules[\\/](@[^\\/]+[\\/])?[^\\/]+/.exec(file)?.[0] ?? [],
  );
  const texts = [...new Set(packages)]
    .toSorted((left, right) => left.localeCompare(right))
    .map(licenseOf);
  const heading = "The files in this directory contain code from the following packages.";
  fs.writeFileSync(path.join(outDir, FILE_NAME), [heading, ...texts].join("\n\n"));
  return FILE_NAME;
}

function licenseOf(directory) {
  const read = (name) => fs.readFileSync(path.join(directory, name), "utf8").trim();
  const { name, version, license } = JSON.parse(read("package.json"));
  const files = fs.readdirSync(directory).filter((file) => /^(licen[cs]e|notice)/i.test(file));
  const headers = (LICENSE_HEADERS[name] ?? []).map((file) => /^(?:\/\/.*\n)+/.exec(read(file))[0]);
  const texts = [...files.map(read), ...headers];
  if (texts.length === 0) throw new Error(`${name} has no license file, so it cannot be bundled.`);
  return [`===== ${name} ${version} (${license})`, ...texts].join("\n\n");
}
