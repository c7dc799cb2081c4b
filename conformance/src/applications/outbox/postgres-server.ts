import * as fs from "node:fs";
import * as path from "node:path";
import { freePort } from "@naru/harness/ports";
import type { Prerequisite } from "@naru/harness/prerequisites";
import { hasCommand, output, RunningProcess } from "@naru/harness/processes";
import { newDirectory, removeDirectory } from "@naru/harness/temp-directories";
import { until } from "@naru/harness/waiting";

/** Debian installs the server's programs outside the PATH. */
const directory = fs.globSync("/usr/lib/postgresql/*/bin/initdb")[0]?.replace(/initdb$/, "") ?? "";
const isRoot = process.getuid?.() === 0;

/** Requires PostgreSQL's server programs. */
export const postgres: Prerequisite = {
  missing: async () =>
    directory !== "" || (await hasCommand("initdb")) ? undefined : "there is no PostgreSQL",
};

export interface PostgresServer extends AsyncDisposable {
  readonly url: string;
  /** Performs a fast shutdown, which ends every connection with an error. */
  stop(): Promise<void>;
  /** Starts the stopped server, with the same data and port. */
  start(): Promise<void>;
}

/** Starts a temporary PostgreSQL server on a free loopback port. */
export async function startPostgres(): Promise<PostgresServer> {
  const [cwd, port] = [newDirectory("postgres"), await freePort()];
  if (isRoot) await output("chown", ["postgres", cwd]);
  await output(...commandOf("initdb", "-D . -U postgres -E UTF8 --auth trust --no-sync"), { cwd });

  const settings = `-D . -h 127.0.0.1 -p ${port} -c unix_socket_directories= -c fsync=off`;
  let server: RunningProcess;
  const start = async (): Promise<void> => {
    server = new RunningProcess(...commandOf("postgres", settings), { cwd });
    await until("PostgreSQL", 60_000, () =>
      output(...commandOf("pg_isready", `-h 127.0.0.1 -p ${port}`), { cwd }),
    );
  };
  const stop = async (): Promise<void> => {
    server.signal("SIGINT");
    await server.exited;
  };

  await start();
  return {
    url: `postgres://postgres@127.0.0.1:${port}/postgres`,
    start,
    stop,
    async [Symbol.asyncDispose]() {
      await stop();
      removeDirectory(cwd);
    },
  };
}

/**
 * Returns the command line. As root it switches user, because PostgreSQL refuses to run as root.
 */
function commandOf(name: string, line: string): [string, string[]] {
  const [program, args] = [path.join(directory, name), line.split(" ")];
  const asPostgres = ["--reuid=postgres", "--regid=postgres", "--clear-groups"];
  return isRoot ? ["setpriv", [...asPostgres, program, ...args]] : [program, args];
}
