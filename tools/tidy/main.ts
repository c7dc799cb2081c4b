// Repository checks that no third-party tool provides.
//
//   node --conditions=@naru/source tools/tidy/main.ts [--untested]
import { parseArgs } from "node:util";
import { renderPages } from "../generated-pages.ts";
import { checkDependencies, checkNodeImports } from "./dependencies.ts";
import { type Finding, formatFinding } from "./finding.ts";
import { checkFreshDocs } from "./fresh-docs.ts";
import { checkOptionalPeers, checkReadmeImports } from "./installing.ts";
import { checkLayers, checkToolsImports } from "./layers.ts";
import { checkLinks } from "./links.ts";
import { checkLock } from "./lock.ts";
import { formatReport, computeReport } from "./report.ts";
import { checkClientSettings, checkSettings, type ClientSettingTables } from "./settings.ts";
import { checkPublishMetadata } from "./shipping.ts";
import { checkSizes } from "./sizes.ts";
import { readTree, type Tree } from "./tree.ts";
import { checkBannedPatterns } from "./banned-patterns.ts";

const checks: readonly ((tree: Tree) => Finding[])[] = [
  checkLayers,
  checkToolsImports,
  checkDependencies,
  checkNodeImports,
  checkSizes,
  checkBannedPatterns,
  checkLock,
  checkLinks,
  checkPublishMetadata,
  checkOptionalPeers,
  checkReadmeImports,
];

const { values } = parseArgs({ options: { untested: { type: "boolean", default: false } } });
const tree = readTree(process.cwd());
const findings = [...checks.flatMap((check) => check(tree)), ...(await checkTablesAndPages())];
const metrics = computeReport(tree);

for (const finding of findings) console.error(formatFinding(finding));
if (values.untested) for (const name of metrics.untested) console.log(name);
console.log(`tidy: ${findings.length === 0 ? "nothing found" : `${findings.length} found`}.`);
console.log(formatReport(metrics));
process.exitCode = findings.length === 0 ? 0 : 1;

/** Runs the checks that import the configuration tables and page generators. */
async function checkTablesAndPages(): Promise<Finding[]> {
  try {
    const [{ brokerConfigs }, { topicConfigs }, { groupConfigs }, client, pages] =
      await Promise.all([
        import("../../packages/broker/src/config/broker-configs.ts"),
        import("../../packages/broker/src/config/topic-configs.ts"),
        import("../../packages/broker/src/config/group-configs.ts"),
        clientTables(),
        renderPages(),
      ]);
    const tables = { broker: brokerConfigs, topic: topicConfigs, group: groupConfigs };
    return [
      ...checkFreshDocs(tree, pages),
      ...checkSettings(tree, tables),
      ...checkClientSettings(tree, client),
    ];
  } catch (error) {
    // Reports a load failure as a finding, so that it does not hide the other findings.
    const message = `cannot be loaded: ${error instanceof Error ? error.message : String(error)}`;
    return [{ file: "tools/generated-pages.ts", message }];
  }
}

async function clientTables(): Promise<ClientSettingTables> {
  const [{ commonConfigs }, { producerConfigs }, { consumerConfigs }] = await Promise.all([
    import("../../packages/client/src/options/common-configs.ts"),
    import("../../packages/client/src/options/producer-configs.ts"),
    import("../../packages/client/src/options/consumer-configs.ts"),
  ]);
  return { client: commonConfigs, producer: producerConfigs, consumer: consumerConfigs };
}
