import type { KafkaOptions } from "@naru/client";
import type { ConsoleOptions } from "@naru/console";
import { registryProblemsOf, startConsole } from "@naru/console/tools";
import type { Io } from "../io.ts";
import { MonitorFlags } from "../lag/monitor-flags.ts";
import { registryConnection } from "../schema-registry/registry-connection.ts";
import { readCommandConfig, serverOf, type Services } from "../services.ts";
import { consoleDeclaration, type ConsoleFlagValues } from "./monitor-options.ts";
import { runMonitorCommand } from "./monitor.ts";

/** Runs `console` until a stop signal arrives. */
export async function runConsole(
  values: ConsoleFlagValues,
  services: Services,
  io: Io,
): Promise<number> {
  const flags = new MonitorFlags(consoleDeclaration, values.unknownArguments);
  const flagValue = values.schemaRegistry;
  const schemaRegistry =
    flagValue?.startsWith("@") === true
      ? (await flags.readFlagFile("--schema-registry", flagValue.slice(1), services))?.trim()
      : flagValue;
  flags.problems.push(...registryProblemsOf(schemaRegistry));

  return runMonitorCommand(
    values,
    { services, io, flags },
    async (kafka, { monitorOptions, serverOptions }, untilStopped) => {
      // Without --public-url, use the listen address so that alert links work on this machine.
      const publicUrl = monitorOptions.publicUrl ?? `http://${values.listen}`;
      const { settings } = await readCommandConfig(values.commandConfig, services);
      const isAccessChosen = serverOptions.token !== undefined || values.insecureListen;
      const logIn = isAccessChosen
        ? undefined
        : kafkaLogin({ ...settings, bootstrapServers: serverOf(values, settings) });
      await using webConsole = await startConsole(kafka, {
        ...monitorOptions,
        ...serverOptions,
        publicUrl,
        logIn,
        schemaRegistry: schemaRegistry && registryConnection(schemaRegistry, settings),
      });

      io.out(
        `The console is at ${webConsole.url}. It also serves /metrics and the Burrow API (/v3/kafka).`,
      );
      if (logIn !== undefined) io.out("Log in with the name and password of a Kafka user.");
      await untilStopped();
    },
  );
}

/** Returns the login of the cluster's users, if the client authenticates with a password. */
function kafkaLogin(client: KafkaOptions): ConsoleOptions["logIn"] {
  const { sasl } = client;
  if (sasl === undefined || !("password" in sasl)) return undefined;
  return (username, password) => ({
    ...client,
    sasl: { mechanism: sasl.mechanism, username, password },
  });
}
