import { TextDecoder } from "@naru/runtime";

const utf8 = new TextDecoder("utf-8", { fatal: true });

/** Decodes a UTF-8 file. Drops a byte order mark, and turns each line ending into a line feed. */
export function decodeText(bytes: Uint8Array, fileName: string): string {
  let text: string;
  try {
    text = utf8.decode(bytes);
  } catch (cause) {
    throw new Error(`${fileName} is not valid UTF-8. Save it as UTF-8.`, { cause });
  }
  rejectNul(text, fileName);
  return text.includes("\r") ? text.replaceAll(/\r\n?/g, "\n") : text;
}

/** Throws for text with NUL characters, which is what UTF-16 looks like when read as UTF-8. */
export function rejectNul(text: string, fileName: string): void {
  if (!text.includes("\0")) return;
  throw new Error(
    `${fileName} contains NUL characters, so it is probably UTF-16 or UTF-32. Save it as UTF-8.`,
  );
}
