/**
 * The archive of `naru backup` is a tar file with these entries, in this order:
 *
 *   naru-backup.json     the contents: the format, the time, and each file's name, size and time
 *   data/<name>          each listed file
 *   naru-backup.crc32    a line with the CRC-32 and the name of each earlier entry
 *
 * Not protected: a deliberate change that also corrects the checksums, and changes to the parts of
 * the tar file that a restore ignores, such as padding.
 */
import * as zlib from "node:zlib";
import { META_PROPERTIES, type BackupFile } from "@naru/broker/tools";
import { messageOf } from "@naru/runtime";
import { dateAt } from "@naru/runtime/node";
import { createTarDecoder, createTarPacker, type ParsedTarEntry } from "modern-tar";

const FORMAT = 11;
const CONTENTS = "naru-backup.json";
const CHECKSUMS = "naru-backup.crc32";
const DATA = "data/";
/** About a million files. */
const CONTENTS_BYTES_MAX = 134_217_728;
/** The largest time that a `Date` can hold. */
const TIME_MS_MAX = 8.64e15;

export type Chunks = AsyncIterable<Uint8Array> | Iterable<Uint8Array>;

export interface ArchiveContents {
  readonly createdMs: number;
  readonly files: readonly BackupFile[];
}

/** Receives an archive before it is verified. */
export interface ArchiveVisitor {
  onContents(contents: ArchiveContents): void;
  /** Must read `chunks` to the end. */
  onFile(file: BackupFile, chunks: Chunks): Promise<void>;
}

/** Returns the bytes of an archive. If `read` fails, the stream fails before the checksums. */
export function packArchive(
  { createdMs, files }: ArchiveContents,
  read: (index: number) => Chunks,
): ReadableStream<Uint8Array> {
  const { readable, controller } = createTarPacker();
  const checksums = new Checksums();

  const add = async ({ name, bytes, modifiedMs }: BackupFile, chunks: Chunks): Promise<void> => {
    const header = { name, size: bytes, mtime: dateAt(modifiedMs), mode: 0o600 };
    const writer = controller.add(header).getWriter();
    for await (const chunk of checksums.add(name, chunks)) await writer.write(chunk);
    await writer.close();
  };
  const addText = (name: string, text: string): Promise<void> =>
    add({ name, bytes: Buffer.byteLength(text), modifiedMs: createdMs }, [Buffer.from(text)]);

  const addAll = async (): Promise<void> => {
    const listed = files.map(({ name, bytes, modifiedMs }) => ({ name, bytes, modifiedMs }));
    await addText(CONTENTS, JSON.stringify({ format: FORMAT, createdMs, files: listed }));
    for (const [index, file] of files.entries())
      await add({ ...file, name: DATA + file.name }, read(index));
    await addText(CHECKSUMS, checksums.text);
    controller.finalize();
  };
  addAll().catch((error: unknown) => controller.error(error));

  return readable;
}

/** Passes an archive to the visitor. Resolves only if the whole archive is intact. */
export async function readArchive(
  input: Chunks,
  visitor: ArchiveVisitor,
): Promise<ArchiveContents> {
  const tar = ReadableStream.from(input).pipeThrough(createTarDecoder({ strict: true }));
  const entries = decoded<ParsedTarEntry>(tar);
  const checksums = new Checksums();

  const next = async (name: string, isSizeValid: (bytes: number) => boolean): Promise<Chunks> => {
    const { value: entry } = await entries.next();
    if (entry?.header.name !== name || entry.header.type !== "file")
      throw invalid(`found ${entry?.header.name ?? "its end"}, expected the file ${name}`);
    if (!isSizeValid(entry.header.size)) throw invalid(`${name} has the wrong size`);
    return checksums.add(name, decoded(entry.body));
  };

  try {
    const json = await textOf(await next(CONTENTS, (bytes) => bytes <= CONTENTS_BYTES_MAX));
    const contents = parseContents(json);
    visitor.onContents(contents);
    for (const file of contents.files)
      await visitor.onFile(file, await next(DATA + file.name, (bytes) => bytes === file.bytes));

    const computed = checksums.text;
    const stored = await next(CHECKSUMS, (bytes) => bytes === Buffer.byteLength(computed));
    compareChecksums(computed, await textOf(stored));

    if ((await entries.next()).done !== true) throw invalid(`it continues after ${CHECKSUMS}`);
    return contents;
  } finally {
    await entries.return(undefined);
  }
}

class Checksums {
  text = "";

  /** Passes the chunks of an entry through, and then adds its line. */
  async *add(name: string, chunks: Chunks): AsyncGenerator<Uint8Array> {
    let crc = 0;
    for await (const chunk of chunks) {
      crc = zlib.crc32(chunk, crc);
      yield chunk;
    }
    this.text += `${crc.toString(16).padStart(8, "0")} ${name}\n`;
  }
}

function compareChecksums(computed: string, stored: string): void {
  const storedLines = stored.split("\n");
  const wrong = computed.split("\n").find((line, index) => line !== storedLines[index]);
  if (wrong !== undefined) throw invalid(`${wrong.slice(9)} does not match its checksum`);
}

function parseContents(json: string): ArchiveContents {
  let parsed: Partial<ArchiveContents & { format: number }> | null;
  try {
    parsed = JSON.parse(json) as typeof parsed;
  } catch {
    throw invalid(`${CONTENTS} is not JSON`);
  }

  const { format, createdMs, files } = parsed ?? {};
  if (typeof format === "number" && format > FORMAT) {
    throw new Error(
      `The archive has format ${format}, and this version reads format ${FORMAT}. Restore it with the version of Naru that wrote it.`,
    );
  }
  if (format !== FORMAT || !isTime(createdMs) || !Array.isArray(files) || !files.every(isFile))
    throw invalid(`${CONTENTS} has an invalid field`);
  if (!files.some(({ name }: BackupFile) => name === META_PROPERTIES))
    throw invalid(`it has no ${META_PROPERTIES}`);

  return { createdMs, files };
}

function isFile(file: Partial<BackupFile> | null): boolean {
  const { name, bytes, modifiedMs } = file ?? {};
  return isInsideDirectory(name) && Number.isSafeInteger(bytes) && isTime(modifiedMs);
}

function isInsideDirectory(name: unknown): boolean {
  if (typeof name !== "string" || name.includes("\0")) return false;
  return name.split(/[/\\]/).every((part) => !["", ".", ".."].includes(part));
}

function isTime(value: unknown): value is number {
  return typeof value === "number" && Math.abs(value) <= TIME_MS_MAX;
}

async function textOf(chunks: Chunks): Promise<string> {
  const all: Uint8Array[] = [];
  for await (const chunk of chunks) all.push(chunk);
  return Buffer.concat(all).toString();
}

/** Reports the decoder's errors as damage. An error of the input has a code, and is passed on. */
async function* decoded<Item>(stream: AsyncIterable<Item>): AsyncGenerator<Item, undefined> {
  try {
    yield* stream;
  } catch (error) {
    if (error instanceof Error && "code" in error) throw error;
    throw invalid(messageOf(error).replace(/\.$/, ""), error);
  }
}

function invalid(problem: string, cause?: unknown): Error {
  return new Error(
    `The archive is truncated, altered, or not from 'naru backup' (${problem}). ` +
      "If it is compressed, decompress it first. Otherwise use another backup.",
    { cause },
  );
}
