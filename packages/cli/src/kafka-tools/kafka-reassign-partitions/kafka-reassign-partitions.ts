import { PublicAdmin } from "@naru/client/tools";
import { printText, type Io } from "../../io.ts";
import { toolErrorText, runTool, readClientSettings } from "../framework/tool.ts";
import { connectCluster, type Services } from "../../services.ts";
import { cancel, execute } from "./execute.ts";
import { actionOf, flags } from "./flags.ts";
import { generate } from "./generate.ts";
import { TerseError } from "./plan.ts";
import { list, verify } from "./verify.ts";

const description = "This tool helps to move topic partitions between replicas.";
const actions = { generate, execute, verify, cancel, list };

/** Apache Kafka's kafka-reassign-partitions: moves replicas according to a plan file. */
export function kafkaReassignPartitions(
  args: readonly string[],
  services: Services,
  io: Io,
): Promise<number> {
  return runTool(
    { flags, description, descriptionWithoutArguments: description },
    { args, io },
    async (options) => {
      const action = actions[actionOf(options)];
      const settings = await readClientSettings(options.text("command-config"), { services, io });
      const endpoints = options.has("bootstrap-controller") ? "controllers" : "brokers";
      const servers = options.text("bootstrap-controller") ?? options.text("bootstrap-server")!;
      const cluster = await connectCluster(services, servers, { ...settings, endpoints });

      try {
        await action({ admin: new PublicAdmin(cluster), options, services, io });
        return 0;
      } catch (error) {
        printText(
          io,
          error instanceof TerseError ? error.message : `Error: ${toolErrorText(error)}`,
        );
        return 1;
      } finally {
        cluster.close();
      }
    },
  );
}
