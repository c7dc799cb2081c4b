import { parseDuration } from "@naru/config";
import { siblingPath } from "./import-location.ts";

const SIZE = /^\+?(\d+)(B|KB|MB|GB|TB)?$/i;
const sizeUnits = ["B", "KB", "MB", "GB", "TB"];

/**
 * Converts the value of one of Spring's typed keys to Kafka's form: durations (`5s`), sizes
 * (`16KB`), booleans (`off`) and resources (`file:ca.pem`). Other text is returned unchanged, to be
 * validated as a Kafka value. The directory of `mainFile` is treated as the classpath root.
 */
export function kafkaValue(key: string, value: string, mainFile: string | undefined): string {
  const text = value.trim();
  if (key.endsWith(".ms")) return String(parseDuration(text.replace(/^\+/, "")) ?? text);
  if (/^(?:batch\.size|buffer\.memory|fetch\.min\.bytes)$/.test(key)) return sizeInBytes(text);
  if (/^(?:retries|max\.poll\.records)$/.test(key)) return integerText(text);
  if (key === "enable.auto.commit") return booleanText(text);
  if (key === "isolation.level") return text.toLowerCase().replace(/^read[-_ ]?/, "read_");
  if (!key.endsWith(".location")) return value;
  return text.startsWith("classpath:") && mainFile !== undefined
    ? siblingPath(mainFile, text.slice("classpath:".length))
    : text.replace(/^file:(?:\/\/)?/, "");
}

/** Converts `16KB` or `16 KB` to a number of bytes. */
export function sizeInBytes(text: string): string {
  const [, count, unit = "B"] = SIZE.exec(text.replaceAll(/\s/g, "")) ?? [];
  if (count === undefined) return text;
  return String(Number(count) * 1_024 ** sizeUnits.indexOf(unit.toUpperCase()));
}

/** Converts Spring's other spellings of a boolean to `true` or `false`. */
export function booleanText(text: string): string {
  if (/^(?:true|on|yes|1)$/i.test(text.trim())) return "true";
  return /^(?:false|off|no|0)$/i.test(text.trim()) ? "false" : text;
}

function integerText(text: string): string {
  const digits = text.replaceAll(/\s/g, "").replace(/^#/, "0x");
  return /^(?:0x[\da-f]+|\d+)$/i.test(digits) ? String(BigInt(digits)) : text;
}
