import * as path from "node:path";
import { Extractor, ExtractorConfig, ExtractorLogLevel } from "@microsoft/api-extractor";

const root = path.dirname(import.meta.dirname);

/**
 * Runs API Extractor on an entry point, inlining the types of the workspace packages in `parts`. It
 * reads `dist`, so run `tsc -b` first. `outputs` is API Extractor's `dtsRollup` or `apiReport`
 * configuration.
 */
export function extractTypes({ manifest, entry, parts, outputs }) {
  const directory = path.join(root, manifest.directory);
  const compiled = entry.source.replace(/^\.\/src\//, "dist/").replace(/\.ts$/, ".d.ts");
  const noLogging = { default: { logLevel: "none" } };
  const config = ExtractorConfig.prepare({
    configObjectFullPath: undefined,
    packageJsonFullPath: path.join(directory, "package.json"),
    configObject: {
      projectFolder: directory,
      mainEntryPointFilePath: path.join(directory, compiled),
      bundledPackages: parts.map(({ name }) => name),
      newlineKind: "lf",
      compiler: {
        overrideTsconfig: {
          extends: path.join(root, "tsconfig.base.json"),
          compilerOptions: {
            customConditions: [],
            types: ["node"],
            typeRoots: [path.join(root, "node_modules/@types")],
          },
          files: [path.join(directory, compiled)],
        },
      },
      apiReport: { enabled: false },
      dtsRollup: { enabled: false },
      docModel: { enabled: false },
      tsdocMetadata: { enabled: false },
      messages: { extractorMessageReporting: noLogging, tsdocMessageReporting: noLogging },
      ...outputs,
    },
  });
  const { errorCount } = Extractor.invoke(config, {
    localBuild: true,
    messageCallback(message) {
      // Suppresses informational messages, such as the notice about its bundled TypeScript.
      message.handled = message.logLevel !== ExtractorLogLevel.Error;
    },
  });
  if (errorCount > 0) throw new Error(`${manifest.name}: its types could not be gathered.`);
}
