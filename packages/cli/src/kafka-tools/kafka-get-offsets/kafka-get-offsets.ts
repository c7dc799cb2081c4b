import { ToolAdmin, type Cluster, type OffsetSpec } from "@naru/client/tools";
import type { Io } from "../../io.ts";
import { toolErrorText, runTool, readClientSettings, usageError } from "../framework/tool.ts";
import { connectCluster, type Services } from "../../services.ts";
import { flags, type ToolOptions } from "./flags.ts";
import { partitionFilter, type PartitionFilter } from "./partition-filter.ts";

const description = "An interactive shell for getting topic-partition offsets.";
const tool = { flags, description, descriptionWithoutArguments: description };

/** Apache Kafka's kafka-get-offsets: prints `topic:partition:offset` for each partition. */
export function kafkaGetOffsets(
  args: readonly string[],
  services: Services,
  io: Io,
): Promise<number> {
  return runTool(tool, { args, io }, (options) => run(options, services, io));
}

async function run(options: ToolOptions, services: Services, io: Io): Promise<number> {
  if (!options.has("bootstrap-server")) {
    throw usageError('Missing required argument "[bootstrap-server]"');
  }
  const settings = await readClientSettings(options.text("command-config"), { services, io });

  try {
    const spec = offsetSpec(options.text("time") ?? "latest");
    const isSelected = partitionFilter(options);

    const cluster = await connectCluster(
      services,
      options.text("bootstrap-server") ?? "",
      settings,
    );
    try {
      for (const line of await fetchOffsetLines(cluster, { options, spec, isSelected }))
        io.out(line);
    } finally {
      cluster.close();
    }
    return 0;
  } catch (error) {
    io.err(`Error occurred: ${toolErrorText(error)}`);
    return 1;
  }
}

interface OffsetQuery {
  readonly options: ToolOptions;
  readonly spec: OffsetSpec;
  readonly isSelected: PartitionFilter;
}

async function fetchOffsetLines(
  cluster: Cluster,
  { options, spec, isSelected }: OffsetQuery,
): Promise<readonly string[]> {
  const admin = new ToolAdmin(cluster);
  const topicPartitions = (await admin.listTopics())
    .filter(({ isInternal }) => !(isInternal && options.has("exclude-internal-topics")))
    .map(({ name, partitions }) => ({
      name,
      indexes: partitions.map(({ index }) => index).filter((index) => isSelected(name, index)),
    }))
    .filter(({ indexes }) => indexes.length > 0);
  if (topicPartitions.length === 0) {
    throw new Error("Could not match any topic-partitions with the specified filters");
  }

  const offsetLines: string[] = [];
  for (const { name, indexes } of topicPartitions) {
    const offsets = await admin.listOffsets(name, spec);
    // Sort as strings, so that 10 comes before 2, as in Kafka's tool.
    for (const index of indexes.toSorted((a, b) => (String(a) < String(b) ? -1 : 1))) {
      const offset = offsets.get(index) ?? -1;
      if (offset >= 0) offsetLines.push(`${name}:${index}:${offset}`);
    }
  }

  return offsetLines;
}

const specs: Readonly<Record<string, OffsetSpec>> = {
  latest: "latest",
  "-1": "latest",
  earliest: "earliest",
  "-2": "earliest",
  "max-timestamp": "max-timestamp",
  "-3": "max-timestamp",
  "earliest-local": { timestampMs: -4 },
  "-4": { timestampMs: -4 },
  "latest-tiered": { timestampMs: -5 },
  "-5": { timestampMs: -5 },
  "earliest-pending-upload": { timestampMs: -6 },
  "-6": { timestampMs: -6 },
};

function offsetSpec(text: string): OffsetSpec {
  const namedSpec = Object.hasOwn(specs, text) ? specs[text] : undefined;
  if (namedSpec !== undefined) return namedSpec;
  if (/^\d+$/.test(text)) return { timestampMs: Number(text) };
  throw new Error(
    `Malformed time argument ${text}. Please use -1 or latest / -2 or earliest / -3 or max-timestamp / ` +
      "-4 or earliest-local / -5 or latest-tiered / -6 or earliest-pending-upload, or a specified long " +
      "format timestamp",
  );
}
