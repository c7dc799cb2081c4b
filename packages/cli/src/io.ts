import { once } from "node:events";
import * as fs from "node:fs";
import { escapeControls, messageOf } from "@naru/runtime";

/** The standard streams of a command. Tests inject their own implementation. */
export interface Io {
  /** Writes one line to standard output. Control characters other than tabs are escaped. */
  out(line: string): void;
  /** Writes a message to standard error, escaped like `out`. It may have several lines. */
  err(line: string): void;
  /** Writes raw bytes to standard output. Resolves when the stream can accept more. */
  write(bytes: Uint8Array): Promise<void>;
  /** Overwrites the progress line. Does nothing unless standard error is a terminal. */
  progress(text: string): void;
  /** Whether standard error is a terminal. */
  readonly isStderrTty: boolean;
  /** Whether standard input and standard output are both terminals. */
  readonly isInteractive: boolean;
  readonly input: AsyncIterable<Uint8Array>;
  /** Aborted when the reader closes standard output, as `| head` does. This is not a failure. */
  readonly outputEnded: AbortSignal;
}

/** Escapes control characters, because Kafka clients choose many of the names that are printed. */
export function escapeLine(line: string): string {
  return line.split("\t").map(escapeControls).join("\t");
}

/** Like `escapeLine`, but preserves line feeds. */
export function escapeLines(text: string): string {
  return text.split("\n").map(escapeLine).join("\n");
}

/** Prints multi-line text without escaping its line feeds. Do not use it for untrusted names. */
export function printText(io: Pick<Io, "out">, text: string): void {
  for (const line of text.split("\n")) io.out(line);
}

/** Creates an `Io` for the standard streams of this process. */
export function processIo(): Io {
  const { stdout, stderr } = process;
  const outputAbort = new AbortController();
  const { signal: outputEnded } = outputAbort;
  const fail = (error: unknown): void => {
    stderr.write(`naru: the output is incomplete. ${messageOf(error)}\n`);
    process.exit(1);
  };

  // Do not exit on a closed pipe. The command may need to finish a change or leave a group.
  stdout.on("error", (error: NodeJS.ErrnoException) => {
    if (error.code === "EPIPE" || (error.code === "EIO" && stdout.isTTY)) outputAbort.abort();
    else if (!outputEnded.aborted) fail(error);
  });

  // Node's stream for a file ignores short writes, which a nearly full disk causes.
  const isFile = stdout.fd !== undefined && isRegularFile(stdout.fd);
  const write = (data: string | Uint8Array): boolean => {
    if (!isFile) return outputEnded.aborted || stdout.write(data);
    try {
      fs.writeFileSync(stdout.fd, data);
    } catch (error) {
      fail(error);
    }
    return true;
  };

  let progressLength = 0;
  // Progress is suppressed once records go to the terminal, because the two would interleave.
  let hasWrittenToTerminal = false;
  const clearProgress = (): void => {
    if (progressLength > 0) stderr.write(`\r${" ".repeat(progressLength)}\r`);
    progressLength = 0;
  };
  return {
    out: (line) => {
      clearProgress();
      write(`${escapeLine(line)}\n`);
    },
    err: (line) => {
      clearProgress();
      stderr.write(`${escapeLines(line)}\n`);
    },
    write: async (bytes) => {
      hasWrittenToTerminal ||= stdout.isTTY;
      if (write(bytes)) return;
      // The listener above handles errors.
      await once(stdout, "drain", { signal: outputEnded }).catch(() => {});
    },
    progress: (text) => {
      if (!stderr.isTTY || hasWrittenToTerminal) return;
      stderr.write(`\r${text.padEnd(progressLength)}`);
      progressLength = text.length;
    },
    isStderrTty: stderr.isTTY,
    // These are getters because Node creates stdin on first access, and most commands never need
    // it.
    get isInteractive() {
      return process.stdin.isTTY && stdout.isTTY;
    },
    get input() {
      return process.stdin;
    },
    outputEnded,
  };
}

/** Returns false if the type is unknown. Under Wine, `fstat` fails for an inherited handle. */
function isRegularFile(descriptor: number): boolean {
  try {
    return fs.fstatSync(descriptor).isFile();
  } catch {
    return false;
  }
}
