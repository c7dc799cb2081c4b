import type { Logger } from "@naru/runtime";
import { jsonLogger, nodeLogger } from "@naru/runtime/node";
import { failureText } from "../failure.ts";
import type { Io } from "../io.ts";
import type { StartOptions } from "./start-options.ts";

/** The output of `naru start` in the format of --log-format. */
export interface StartOutput extends Pick<Io, "out" | "err"> {
  /** The node ID in JSON lines. It is set once the configuration has been read. */
  nodeId: number | null;
  readonly logger: Logger;
  /** Writes a warning of the banner to standard output, regardless of --log-level. */
  warn(line: string): void;
  /** Writes a status message to standard error, regardless of --log-level. */
  status(line: string): void;
  /** Writes a line from the standard error of a child process. */
  relay(name: string, line: string): void;
}

function write(line: string): void {
  process.stderr.write(line);
}

/** Creates the output. In JSON format, it also reports Node's warnings and uncaught exceptions. */
export function startOutput({ logFormat, logLevel: level }: StartOptions, io: Io): StartOutput {
  if (logFormat !== "json") {
    return {
      nodeId: null,
      logger: nodeLogger(level, write),
      out: (line) => io.out(line),
      err: (line) => io.err(line),
      warn: (line) => io.out(line),
      status: (line) => io.err(line),
      relay: (name, line) => io.err(`${name}: ${line}`),
    };
  }

  const nodeId = (): number | null => output.nodeId;
  const stdout = jsonLogger(
    { level: "info", nodeId, write: (line) => io.out(line.trimEnd()) },
    "cli",
  );
  const stderr = jsonLogger({ level: "info", nodeId, write }, "cli");

  const output: StartOutput = {
    nodeId: null,
    logger: jsonLogger({ level, nodeId, write }, "cli"),
    out: (line) => stdout.info(line.trim()),
    warn: (line) => stdout.warn(line),
    err: (line) => stderr.error(line.trim()),
    status: (line) => stderr.info(line),
    relay: (name, line) =>
      /^\{"time":.*\}$/.test(line) ? io.err(line) : stderr.error(`${name}: ${line}`),
  };

  process.removeAllListeners("warning").on("warning", (warning) => stderr.warn(String(warning)));
  process.on("uncaughtException", (error) => {
    stderr.error(failureText(error));
    process.exit(1);
  });

  return output;
}
