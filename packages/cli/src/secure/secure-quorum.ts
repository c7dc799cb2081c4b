import type { KafkaOptions } from "@naru/client";
import type { Runtime } from "@naru/runtime";
import { settingsOfEntries } from "../command-config.ts";
import type { DescribeOptions, StartOptions } from "../quorum/quorum-options.ts";
import { settingsIn, type Services } from "../services.ts";
import { certificateEntries } from "./secure-entries.ts";
import { SecureFolder } from "./secure-directory.ts";

/** Matches the security-related keys of `server.properties` that apply to a controller. */
const SECURITY_KEY = /^(ssl\.|listener\.|authorizer\.|super\.users$|allow\.everyone\.)/;

/** Returns the controller properties for `--secure`, and the client settings to connect with. */
export async function secureQuorum(
  options: StartOptions,
  { runtime }: Services,
): Promise<{ properties: Record<string, string>; settings: KafkaOptions }> {
  const folder = folderOf(options, runtime);
  if (folder === undefined) return { properties: {}, settings: {} };
  if (options.join !== undefined) folder.checkExists();
  folder.checkApartFrom(options.dataDir);
  await folder.prepare({ hosts: options.host === undefined ? [] : [options.host] });
  const entries = folder.entries().filter(({ key }) => SECURITY_KEY.test(key));
  return {
    properties: Object.fromEntries(entries.map(({ key, value }) => [key, value])),
    settings: byCertificate(folder),
  };
}

/** Returns client settings for controllers. With `--secure`, they use the node's certificate. */
export async function controllerSettings(
  options: Pick<DescribeOptions, "secure" | "secureDir" | "commandConfig">,
  services: Services,
): Promise<KafkaOptions> {
  const folder = folderOf(options, services.runtime);
  if (folder === undefined) return (await settingsIn(options.commandConfig, services)).settings;
  folder.checkExists();
  return byCertificate(folder);
}

function folderOf(
  { secure, secureDir }: Pick<StartOptions, "secure" | "secureDir">,
  runtime: Runtime,
): SecureFolder | undefined {
  if (!secure && secureDir !== undefined) throw new Error("--secure-dir requires --secure.");
  return secure ? new SecureFolder(runtime, secureDir) : undefined;
}

function byCertificate(folder: SecureFolder): KafkaOptions {
  return settingsOfEntries(certificateEntries(folder.entries(), "CONTROLLER")).settings;
}
