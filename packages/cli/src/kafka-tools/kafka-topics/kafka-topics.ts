import { ToolAdmin, type Cluster } from "@naru/client/tools";
import { printText, type Io } from "../../io.ts";
import { toolErrorText, runTool, readClientSettings } from "../framework/tool.ts";
import { connectCluster, type Services } from "../../services.ts";
import { alter } from "./alter.ts";
import { checkFlags } from "./check-flags.ts";
import { create } from "./create.ts";
import { deleteMatching } from "./delete.ts";
import { describe } from "./describe.ts";
import { flags, type Action, type TopicToolOptions } from "./flags.ts";
import { matchingTopics } from "./topic-filter.ts";

const tool = {
  flags,
  description: "This tool helps to create, delete, describe, or change a topic.",
  descriptionWithoutArguments: "Create, delete, describe, or change a topic.",
};

/**
 * Apache Kafka's kafka-topics, with the same flags, output and exit codes. As in Kafka, failures go
 * to standard output and usage errors to standard error.
 */
export function kafkaTopics(args: readonly string[], services: Services, io: Io): Promise<number> {
  return runTool(tool, { args, io }, (options) => run(options, services, io));
}

async function run(options: TopicToolOptions, services: Services, io: Io): Promise<number> {
  const action = checkFlags(options, io);
  const settings = await readClientSettings(options.text("command-config"), { services, io });
  try {
    const cluster = await connectCluster(
      services,
      options.text("bootstrap-server") ?? "",
      settings,
    );
    await runAction(action, { options, cluster, io });
    return 0;
  } catch (error) {
    io.out(`Error while executing topic command : ${toolErrorText(error)}`);
    return 1;
  }
}

async function runAction(
  action: Action,
  { options, cluster, io }: { options: TopicToolOptions; cluster: Cluster; io: Io },
): Promise<void> {
  const admin = new ToolAdmin(cluster);
  try {
    switch (action) {
      case "create":
        return await create(admin, options, io);
      case "list":
        return await list(admin, options, io);
      case "describe":
        return await describe({ admin, cluster }, options, io);
      case "alter":
        return await alter(admin, options);
      case "delete":
        return await deleteMatching(admin, options);
    }
  } finally {
    cluster.close();
  }
}

async function list(admin: ToolAdmin, options: TopicToolOptions, io: Io): Promise<void> {
  const topics = await matchingTopics(admin, options);
  // As in Kafka's tool, this prints an empty line if no topic matches.
  printText(io, topics.map(({ name }) => name).join("\n"));
}
