import * as fs from "node:fs";
import * as path from "node:path";

const LICENSES_FILE = "THIRD-PARTY-LICENSES.txt";
const SBOM_FILE = "sbom.cdx.json";
/** Packages that state their licenses only in the opening comments of these files. */
const LICENSE_HEADERS = { "@bufbuild/protobuf": ["dist/esm/index.js", "dist/esm/wire/varint.js"] };

/**
 * Writes the licenses and a bill of materials of the npm packages that contain `sources`, for the
 * package that `manifest` describes. Returns the names of the files.
 */
export function writeThirdPartyFiles({ manifest, sources, outDir }) {
  const directories = sources.flatMap(
    (file) => /^.*node_modules[\\/](?!@naru)(@[^\\/]+[\\/])?[^\\/]+/.exec(file)?.[0] ?? [],
  );
  const byId = new Map(
    [...new Set(directories)].map((directory) => {
      const json = JSON.parse(fs.readFileSync(path.join(directory, "package.json"), "utf8"));
      return [purlOf(json), { ...json, directory }];
    }),
  );
  const packages = [...byId.keys()].toSorted().map((id) => byId.get(id));
  const heading = "The files in this directory contain code from the following packages.";
  const write = (name, text) => fs.writeFileSync(path.join(outDir, name), text);
  write(LICENSES_FILE, [heading, ...packages.map(licenseOf)].join("\n\n"));
  write(SBOM_FILE, JSON.stringify(sbomOf(manifest, packages), null, 2));
  return [LICENSES_FILE, SBOM_FILE];
}

/** Returns a CycloneDX document. It has no timestamp, so that the build is reproducible. */
function sbomOf(manifest, packages) {
  const componentOf = (json) => ({
    type: "library",
    name: json.name,
    version: json.version,
    purl: purlOf(json),
    licenses: [{ expression: json.license }],
  });
  return {
    bomFormat: "CycloneDX",
    specVersion: "1.6",
    version: 1,
    metadata: { component: componentOf(manifest) },
    components: packages.map(componentOf),
  };
}

function purlOf({ name, version }) {
  return `pkg:npm/${name.replace("@", "%40")}@${version}`;
}

function licenseOf({ directory, name, version, license }) {
  const read = (file) => fs.readFileSync(path.join(directory, file), "utf8").trim();
  const files = fs.readdirSync(directory).filter((file) => /^(licen[cs]e|notice)/i.test(file));
  const headers = (LICENSE_HEADERS[name] ?? []).map((file) => /^(?:\/\/.*\n)+/.exec(read(file))[0]);
  const texts = [...files.map(read), ...headers];
  if (texts.length === 0) throw new Error(`${name} has no license file, so it cannot be bundled.`);
  return [`===== ${name} ${version} (${license})`, ...texts].join("\n\n");
}
