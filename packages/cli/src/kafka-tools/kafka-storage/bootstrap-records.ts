import { METADATA_VERSION, metadataVersions } from "@naru/broker/tools";
import type { ScramUpsertion } from "@naru/broker/tools";
import type { Runtime } from "@naru/runtime";
import type { ToolOptions } from "./flags.ts";

/** The default level of each feature in a new log directory, by metadata.version. */
const featureDefaults = [
  { name: "eligible.leader.replicas.version", level: 1, since: 26 },
  { name: "group.version", level: 1, since: 25 },
  { name: "share.version", level: 1, since: 28 },
  { name: "share.version", level: 2, since: 31 },
  { name: "streams.version", level: 1, since: 29 },
  { name: "transaction.version", level: 2, since: 25 },
] as const;

const mechanisms = [
  { name: "SCRAM-SHA-256", mechanism: 1, digest: "sha256" },
  { name: "SCRAM-SHA-512", mechanism: 2, digest: "sha512" },
] as const;
const scramKeys: readonly string[] = ["name", "password", "iterations", "salt", "saltedpassword"];

/** Returns the feature levels for --release-version and --feature, with metadata.version first. */
export function featuresOf(options: ToolOptions): { name: string; level: number }[] {
  const release = options.text("release-version") ?? "4.3";
  const majorMinor = release.split(".").slice(0, 2).join(".");
  const versionEntry = Object.entries(metadataVersions).findLast(
    ([, name]) => name === majorMinor || name.startsWith(`${majorMinor}-`),
  );
  if (versionEntry === undefined) {
    throw new Error(
      `Unknown metadata.version '${release}'. Supported metadata.version are: ${Object.values(metadataVersions).join(", ")}`,
    );
  }

  const metadataVersion = Number(versionEntry[0]);
  const levels = new Map<string, number>([[METADATA_VERSION, metadataVersion]]);
  for (const { name, level, since } of featureDefaults)
    if (metadataVersion >= since) levels.set(name, level);

  for (const arg of options.all("feature")) {
    const [, name = arg, level] = /^(.+)=(\d+)$/.exec(arg) ?? [];
    // kraft.version follows from the initial voters and has no FeatureLevelRecord.
    if (/^kraft\.version=[01]$/.test(arg)) continue;
    const feature = featureDefaults.findLast((each) => each.name === name);
    if (feature === undefined || level === undefined) {
      const names = [
        "kraft.version",
        ...new Set(featureDefaults.map((each) => each.name)),
      ].toSorted();
      throw new Error(`Unsupported feature: ${name}. Supported features are: ${names.join(", ")}`);
    }

    if (Number(level) > feature.level)
      throw new Error(`No feature:${name} with feature level ${level}`);
    levels.set(name, Number(level));
  }

  return [...levels].filter(([, level]) => level > 0).map(([name, level]) => ({ name, level }));
}

/** Parses one --add-scram. Errors never repeat the argument, which contains a password. */
export async function scramUserOf(
  arg: string,
  { crypto, random }: Runtime,
): Promise<ScramUpsertion> {
  const { mechanism, digest, values } = readScram(arg);
  const [name, password, count = "4096", saltText, saltedPasswordText] = scramKeys.map((key) =>
    values.get(key),
  );
  if (name === undefined) throw new Error("You must supply 'name' to add-scram");

  const iterations = Number(count);
  if (!Number.isInteger(iterations) || iterations < 4_096 || iterations > 16_384) {
    throw new Error("The 'iterations' of add-scram must be from 4096 to 16384");
  }

  const salt =
    saltText === undefined ? random.bytes(new Uint8Array(24)) : Buffer.from(saltText, "base64");
  const user = { name, mechanism, iterations, salt };
  if ((password === undefined) === (saltedPasswordText === undefined))
    throw new Error("You must supply one of 'password' or 'saltedpassword' to add-scram");
  if (password !== undefined) {
    return {
      ...user,
      saltedPassword: await crypto.pbkdf2(digest, {
        password: Buffer.from(password),
        salt,
        iterations,
      }),
    };
  }

  if (saltText === undefined)
    throw new Error("You must supply 'salt' with 'saltedpassword' to add-scram");
  return { ...user, saltedPassword: Buffer.from(saltedPasswordText!, "base64") };
}

function readScram(arg: string): (typeof mechanisms)[number] & { values: Map<string, string> } {
  const [, name, list] = /^([\w-]+)=\[(.*)\]$/s.exec(arg.trim()) ?? [];
  if (list === undefined)
    throw new Error("Expected add-scram as MECHANISM=[name=NAME,password=PASSWORD]");
  const found = mechanisms.find((each) => each.name === name);
  if (found === undefined) throw new Error(`The add-scram mechanism ${name} is not supported.`);
  const values = new Map<string, string>();
  for (const pair of list.split(",")) {
    const [, key = "", quoted, unquoted = ""] = /^(\w+)=(?:"(.*)"|(.*))$/s.exec(pair) ?? [];
    if (!scramKeys.includes(key))
      throw new Error(
        `Expected only ${scramKeys.join(", ")} in add-scram, and no comma in a value`,
      );
    values.set(key, quoted ?? unquoted);
  }
  return { ...found, values };
}
