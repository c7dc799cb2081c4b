import { isLoopbackHost } from "@naru/broker/tools";
import { addressText } from "../name-of.ts";

interface BrokerCommandOptions {
  readonly commandName: string;
  readonly secure: boolean;
  readonly controller: { readonly host: string; readonly port: number };
}

/**
 * Returns the start of a command for a broker of this controller. Unless the cluster is on
 * loopback, the broker must advertise its own `host`, and not a name in copied settings.
 */
export function brokerCommand(
  { commandName, secure, controller }: BrokerCommandOptions,
  host = "HOST",
): string {
  const flags = [...(secure ? ["--secure"] : []), "--controllers", addressText(controller)];
  if (!isLoopbackHost(controller.host))
    flags.push("--host", host, ...(secure ? [] : ["--insecure-listen"]));
  return `${commandName} start ${flags.join(" ")}`;
}
