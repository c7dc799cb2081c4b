import { messageOf } from "@naru/runtime";
import { output } from "@naru/harness/processes";

/**
 * A client authenticates over TLS and sends `count` records at 100 ms intervals. It then sends the
 * record "last" in a transaction, and consumes all records in a group.
 */
export interface LoginTrial {
  /** The topic name, group id and transactional id. */
  readonly name: string;
  readonly address: string;
  readonly mechanism: "SSL" | "PLAIN" | "SCRAM-SHA-256" | "SCRAM-SHA-512" | "OAUTHBEARER";
  readonly user: string;
  /** A password or a token. */
  readonly secret: string;
  readonly caFile: string;
  /** File with the client key and certificate, for the SSL mechanism. */
  readonly identityFile: string;
  readonly count: number;
}

/** Runs trials. Each outcome is "ok" or the client's error message. */
export type RunTrials = (trials: readonly LoginTrial[]) => Promise<string[]>;

/** Runs trials in an external program that reads one tab-separated trial per line. */
export function externalTrialRunner(command: string, getArgs: () => readonly string[]): RunTrials {
  return async (trials) => {
    const input = trials
      .map(
        ({ name, address, mechanism, user, secret, caFile, identityFile, count }) =>
          `${[name, address, mechanism, user, secret, caFile, identityFile, count].join("\t")}\n`,
      )
      .join("");
    return (await output(command, getArgs(), { input, limitMs: 180_000 })).trimEnd().split("\n");
  };
}

/** Runs trials with a client in this process. */
export function inProcessTrialRunner(trial: (one: LoginTrial) => Promise<void>): RunTrials {
  return (trials) => Promise.all(trials.map((one) => trial(one).then(() => "ok", messagesOf)));
}

function messagesOf(error: unknown): string {
  const { cause, errors = [] } = error as { cause?: unknown; errors?: unknown[] };
  return [messageOf(error), ...[cause ?? [], errors].flat().map(messagesOf)].join(" ");
}
