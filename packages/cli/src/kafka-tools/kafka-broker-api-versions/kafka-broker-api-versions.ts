import type { Cluster } from "@naru/client/tools";
import { chooseVersion, type BrokerVersions } from "@naru/connection";
import { apis, type ApiDefinition } from "@naru/protocol";
import { messageOf } from "@naru/runtime";
import { printText, type Io } from "../../io.ts";
import { connectCluster, type Services } from "../../services.ts";
import { reportFailures, runTool, readClientSettings, usageError } from "../framework/tool.ts";
import { flags } from "./flags.ts";

const description = "Lists the API versions that each broker supports.";

/** Apache Kafka's kafka-broker-api-versions, which many Compose files use as a health check. */
export function kafkaBrokerApiVersions(
  args: readonly string[],
  services: Services,
  io: Io,
): Promise<number> {
  return runTool(
    { flags, description, descriptionWithoutArguments: description },
    { args, io },
    (options) =>
      reportFailures(io, async () => {
        const servers = options.text("bootstrap-server");
        if (servers === undefined)
          throw usageError('Missing required argument "[bootstrap-server]"');
        const settings = await readClientSettings(options.text("command-config"), { services, io });

        const cluster = await connectCluster(services, servers, settings);
        await printBrokers(cluster, io).finally(() => cluster.close());
        return 0;
      }),
  );
}

async function printBrokers(cluster: Cluster, io: Io): Promise<void> {
  await cluster.refresh([]);
  for (const { nodeId, host, port, rack } of cluster.metadata.brokers.values()) {
    // Metadata lists only unfenced brokers.
    const broker = `${host}:${port} (id: ${nodeId} rack: ${rack ?? null} isFenced: false) ->`;
    try {
      const { versions } = await cluster.connection(nodeId);
      io.out(`${broker} (`);
      printText(io, `${versionLines(versions).join(",\n")}\n)`);
    } catch (error) {
      io.out(`${broker} ERROR: ${messageOf(error)}`);
    }
  }
}

function versionLines(versions: BrokerVersions): string[] {
  const known: ApiDefinition[] = Object.values(apis);
  const byKey = new Map(known.map((api) => [api.key, api]));
  const expected = known
    .filter(({ listeners }) => listeners.includes("broker"))
    .map(({ key }) => key);
  return [...new Set([...expected, ...versions.keys()])]
    .sort((a, b) => a - b)
    .map((key) => {
      const [api, range] = [byKey.get(key), versions.get(key)];
      const name = `\t${api?.name ?? "UNKNOWN"}(${key})`;
      if (range === undefined) return `${name}: UNSUPPORTED`;
      const line = `${name}: ${range.min === range.max ? range.min : `${range.min} to ${range.max}`}`;
      if (api === undefined) return line;
      const usable = chooseVersion(api, versions);
      if (usable !== undefined) return `${line} [usable: ${usable}]`;
      return `${line} [unusable: node too ${range.max < api.minVersion ? "old" : "new"}]`;
    });
}
