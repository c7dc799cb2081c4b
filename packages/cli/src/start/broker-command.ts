import { isLoopbackHost } from "@naru/broker/tools";
import { addressText } from "../name-of.ts";
import { quoteArgument } from "../shell.ts";

interface BrokerCommandOptions {
  readonly commandName: string;
  readonly secure: boolean;
  readonly secureDir?: string | undefined;
  readonly controller: { readonly host: string; readonly port: number };
}

/**
 * Returns the command prefix that starts a broker for this controller. Unless the cluster is on
 * loopback, it includes --host, so that the broker does not advertise a name from copied settings.
 */
export function brokerCommand(
  { commandName, secure, secureDir, controller }: BrokerCommandOptions,
  host = "HOST",
): string {
  const flags = secure ? ["--secure"] : [];
  if (secureDir !== undefined) flags.push("--secure-dir", quoteArgument(secureDir));
  flags.push("--controllers", addressText(controller));
  if (!isLoopbackHost(controller.host))
    flags.push("--host", host, ...(secure ? [] : ["--insecure-listen"]));
  return `${commandName} start ${flags.join(" ")}`;
}
