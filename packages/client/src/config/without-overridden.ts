import type { ConfigEntry } from "@naru/config";
import type { FileOptions } from "./file-options.ts";

/** Removes the entries that the `sasl` and `ssl` options replace, so they need not be supported. */
export function withoutOverridden(
  entries: readonly ConfigEntry[],
  { sasl, ssl }: Pick<FileOptions, "sasl" | "ssl">,
): ConfigEntry[] {
  const isReplaced = ({ key }: ConfigEntry): boolean =>
    (sasl !== undefined && key.startsWith("sasl.")) ||
    (ssl !== undefined && key.startsWith("ssl."));
  return entries
    .filter((entry) => !isReplaced(entry))
    .map((entry) => {
      if (entry.key !== "security.protocol") return entry;
      let value = entry.value.trim();
      if (sasl !== undefined) value = value.replace(/^SASL_/i, "");
      if (ssl !== undefined) value = value.replace(/SSL$/i, "PLAINTEXT");
      return { ...entry, value };
    });
}
