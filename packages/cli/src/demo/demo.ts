import { startBroker } from "@naru/broker";
import { startConsole } from "@naru/console";
import { LinkedAbortController, silentLogger } from "@naru/runtime";
import type { Io } from "../io.ts";
import type { Services } from "../services.ts";
import { devConfigs } from "../start/dev.ts";
import type { DemoOptions } from "./demo-options.ts";
import { monitorOptions, runTour } from "./tour.ts";

/** Runs the tour on its own broker and console, which ignore the user's configuration. */
export async function demo({ exit }: DemoOptions, services: Services, io: Io): Promise<number> {
  const { runtime, commandName } = services;
  const stop = new LinkedAbortController(services.stop, io.outputEnded).signal;

  await using broker = await startBroker({ runtime, memory: true, config: devConfigs });
  const { bootstrapServers } = broker;
  await using webConsole = await startConsole(
    { runtime, bootstrapServers },
    // The console's pages show the monitor's warnings.
    { ...monitorOptions, logger: silentLogger, listen: "127.0.0.1:0", history: ":memory:" },
  );
  io.out(`Console: ${webConsole.url}`);
  io.out(`Broker:  ${bootstrapServers} (in memory)`);

  const { monitor } = webConsole;
  return await runTour({ runtime, bootstrapServers, monitor, io, stop, commandName, exit });
}
