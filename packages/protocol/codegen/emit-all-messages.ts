/** Generates `all-messages.ts`, which imports every message for tests and tools. */
import { banner, currentMessages } from "./emit-file.ts";
import { linesOf } from "./record-entries.ts";
import type { Message, SchemaFile } from "./schema.ts";

export function emitAllMessages(files: readonly SchemaFile[]): string {
  const current = files
    .map((file) => ({ file: file.name, messages: currentMessages(file) }))
    .filter(({ messages }) => messages.length > 0);
  const all = current.flatMap(({ messages }) => messages);
  return `${banner("schema")}import type { Reader } from "../reader.ts";
import type { Writer } from "../writer.ts";
${linesOf(current, ({ file, messages }) => importFunctions(file, messages))}

/** The codec of one message, for selecting it at run time. */
export interface MessageCodec {
  readonly name: string;
  readonly minVersion: number;
  readonly maxVersion: number;
  encode(writer: Writer, draft: never, version: number): void;
  decode(reader: Reader, version: number): object;
}

/** The codecs of all messages. Only for tests and tools, because it loads every one. */
export const allMessages: readonly MessageCodec[] = [
${linesOf(all, codecRow)}
];
`;
}

function importFunctions(file: string, messages: readonly Message[]): string {
  const names = messages.flatMap(({ name }) => [`decode${name}`, `encode${name}`]);
  return `import { ${names.join(", ")} } from "./${file}.ts";`;
}

function codecRow({ name, versions }: Message): string {
  return `{
  name: "${name}",
  minVersion: ${versions.low},
  maxVersion: ${versions.high},
  encode: encode${name},
  decode: decode${name},
},`;
}
