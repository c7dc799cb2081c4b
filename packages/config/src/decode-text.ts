import { TextDecoder } from "@naru/runtime";

/** The byte order marks that editors and Windows PowerShell write at the start of a file. */
const byteOrderMarks = [
  { encoding: "utf-8", bytes: [0xef, 0xbb, 0xbf] },
  { encoding: "utf-16le", bytes: [0xff, 0xfe] },
  { encoding: "utf-16be", bytes: [0xfe, 0xff] },
] as const;

type ByteOrderMark = (typeof byteOrderMarks)[number];
type Decoder = InstanceType<typeof TextDecoder>;

/**
 * Decodes a text file as users save it: UTF-8 with or without a byte order mark, or UTF-16 with
 * one. Other bytes are read as ISO 8859-1, as Java reads a properties file. Every line ending
 * becomes a line feed. Throws if the file is not text in one of these encodings.
 */
export function decodeText(bytes: Uint8Array, fileName: string): string {
  const mark = markOf(bytes);
  let text: string;
  try {
    text = new TextDecoder(mark?.encoding ?? "utf-8", { fatal: true }).decode(bytes);
  } catch (cause) {
    if (mark !== undefined) {
      const expected = mark.encoding.toUpperCase();
      throw new Error(`${fileName} is not valid ${expected}. Save it as UTF-8.`, { cause });
    }
    text = Buffer.from(bytes).toString("latin1");
  }
  rejectNul(text, fileName);
  return text.replaceAll(/\r\n?/g, "\n");
}

/** Throws for text with NUL characters, which is what UTF-16 looks like when read as UTF-8. */
export function rejectNul(text: string, fileName: string): void {
  if (!text.includes("\0")) return;
  throw new Error(
    `${fileName} contains NUL characters, so it is probably UTF-16 or UTF-32. Save it as UTF-8.`,
  );
}

/**
 * Removes the byte order mark from a stream and converts UTF-16 to UTF-8. A stream without a mark
 * is passed through unchanged.
 */
export async function* toUtf8(input: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let head: Uint8Array | undefined = new Uint8Array(0);
  let decoder: Decoder | undefined;
  for await (let chunk of input) {
    if (head !== undefined) {
      chunk = head = Buffer.concat([head, chunk]);
      if (isPartOfMark(head)) continue;
      const mark = markOf(head);
      head = undefined;
      if (mark?.encoding === "utf-8") chunk = chunk.subarray(mark.bytes.length);
      else if (mark !== undefined) decoder = new TextDecoder(mark.encoding, { fatal: true });
    }
    yield decoder === undefined ? chunk : transcode(decoder, chunk);
  }
  if (head !== undefined) yield head;
  if (decoder !== undefined) yield transcode(decoder, undefined);
}

function transcode(decoder: Decoder, chunk: Uint8Array | undefined): Uint8Array {
  try {
    return Buffer.from(decoder.decode(chunk, { stream: chunk !== undefined }));
  } catch (cause) {
    throw new Error("The input starts with a UTF-16 byte order mark but is not valid UTF-16.", {
      cause,
    });
  }
}

function markOf(head: Uint8Array): ByteOrderMark | undefined {
  return byteOrderMarks.find(({ bytes }) => bytes.every((byte, index) => head[index] === byte));
}

function isPartOfMark(head: Uint8Array): boolean {
  return byteOrderMarks.some(
    ({ bytes }) => head.length < bytes.length && head.every((byte, index) => bytes[index] === byte),
  );
}
