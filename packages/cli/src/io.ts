import { once } from "node:events";
import { escapeControls } from "@naru/runtime";

/** Where a command reads and writes. Tests hand in their own. */
export interface Io {
  /** Writes one line to standard output. Control characters other than tabs are escaped. */
  out(line: string): void;
  /** Writes a message to standard error, escaped like `out`. It may have several lines. */
  err(line: string): void;
  /** Bytes on standard output as they are; resolves when more may come. */
  write(bytes: Uint8Array): Promise<void>;
  /** Replaces the line in which progress is told; does nothing where nobody looks. */
  progress(text: string): void;
  /** Whether a person looks at standard error. */
  readonly isWatched: boolean;
  /** Whether a person types what is read, and sees what is written. */
  readonly isPrompted: boolean;
  readonly input: AsyncIterable<Uint8Array>;
  /** Aborts when whoever reads standard output has seen enough (`| head`): that is no failure. */
  readonly outputEnded: AbortSignal;
}

/** Escapes control characters, because Kafka clients choose many of the names that are printed. */
export function plainLine(line: string): string {
  return line.split("\t").map(escapeControls).join("\t");
}

/** Like `plainLine`, but preserves line feeds. */
export function plainLines(text: string): string {
  return text.split("\n").map(plainLine).join("\n");
}

/** Prints text whose line feeds are the command's own, and not part of a name. */
export function printText(io: Pick<Io, "out">, text: string): void {
  for (const line of text.split("\n")) io.out(line);
}

/** The process's own streams. */
export function processIo(): Io {
  const { stdout, stderr } = process;
  const end = new AbortController();
  const { signal: outputEnded } = end;
  // A command is not ended here: it may be in the middle of a change, or have a group to leave.
  stdout.on("error", (error: NodeJS.ErrnoException) => {
    if (error.code === "EPIPE" || (error.code === "EIO" && stdout.isTTY)) end.abort();
    else if (!outputEnded.aborted) process.exit(1);
  });
  let progressLength = 0;
  // Records go to the same terminal: progress would stand among them.
  let isMixed = false;
  const clearProgress = (): void => {
    if (progressLength > 0) stderr.write(`\r${" ".repeat(progressLength)}\r`);
    progressLength = 0;
  };
  return {
    out: (line) => {
      if (!outputEnded.aborted) stdout.write(`${plainLine(line)}\n`);
    },
    err: (line) => {
      clearProgress();
      stderr.write(`${plainLines(line)}\n`);
    },
    write: async (bytes) => {
      isMixed ||= stdout.isTTY;
      if (outputEnded.aborted || stdout.write(bytes)) return;
      // The listener above handles errors.
      await once(stdout, "drain", { signal: outputEnded }).catch(() => {});
    },
    progress: (text) => {
      if (!stderr.isTTY || isMixed) return;
      stderr.write(`\r${text.padEnd(progressLength)}`);
      progressLength = text.length;
    },
    isWatched: stderr.isTTY,
    // Node makes the stream when it is first asked for, which most commands can spare.
    get isPrompted() {
      return process.stdin.isTTY && stdout.isTTY;
    },
    get input() {
      return process.stdin;
    },
    outputEnded,
  };
}
