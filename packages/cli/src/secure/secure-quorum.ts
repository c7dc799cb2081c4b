import type { KafkaOptions } from "@naru/client";
import type { Runtime } from "@naru/runtime";
import { settingsOfEntries } from "../command-config.ts";
import type { DescribeOptions, StartOptions } from "../quorum/quorum-options.ts";
import { readCommandConfig, type Services } from "../services.ts";
import { certificateEntries } from "./secure-entries.ts";
import { SecureDirectory } from "./secure-directory.ts";

/** Matches the security-related keys of `server.properties` that apply to a controller. */
const SECURITY_KEY = /^(ssl\.|listener\.|authorizer\.|super\.users$|allow\.everyone\.)/;

/** Returns the controller properties for `--secure`, and the client settings to connect with. */
export async function secureQuorum(
  options: StartOptions,
  { runtime }: Services,
): Promise<{ properties: Record<string, string>; settings: KafkaOptions }> {
  const directory = directoryOf(options, runtime);
  if (directory === undefined) return { properties: {}, settings: {} };
  if (options.join !== undefined) directory.checkExists();
  directory.checkOutsideDataDir(options.dataDir);
  await directory.prepare({ hosts: options.host === undefined ? [] : [options.host] });
  const entries = directory.entries().filter(({ key }) => SECURITY_KEY.test(key));
  return {
    properties: Object.fromEntries(entries.map(({ key, value }) => [key, value])),
    settings: certificateClientOptions(directory),
  };
}

/** Returns client settings for controllers. With `--secure`, they use the node's certificate. */
export async function controllerSettings(
  options: Pick<DescribeOptions, "secure" | "secureDir" | "commandConfig">,
  services: Services,
): Promise<KafkaOptions> {
  const directory = directoryOf(options, services.runtime);
  if (directory === undefined)
    return (await readCommandConfig(options.commandConfig, services)).settings;
  directory.checkExists();
  return certificateClientOptions(directory);
}

function directoryOf(
  { secure, secureDir }: Pick<StartOptions, "secure" | "secureDir">,
  runtime: Runtime,
): SecureDirectory | undefined {
  if (!secure && secureDir !== undefined) throw new Error("--secure-dir requires --secure.");
  return secure ? new SecureDirectory(runtime, secureDir) : undefined;
}

function certificateClientOptions(directory: SecureDirectory): KafkaOptions {
  return settingsOfEntries(certificateEntries(directory.entries(), "CONTROLLER")).settings;
}
