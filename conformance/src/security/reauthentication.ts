import { messageOf } from "@naru/runtime";
import { output } from "@naru/harness/processes";

/**
 * One client logs in over TLS and sends `count` records, a tenth of a second apart. It sends one
 * more, "last", in a transaction, and reads all of them in a group.
 */
export interface LoginTrial {
  /** Of topic, group and transactional id. */
  readonly name: string;
  readonly address: string;
  readonly mechanism: "SSL" | "PLAIN" | "SCRAM-SHA-256" | "SCRAM-SHA-512" | "OAUTHBEARER";
  readonly user: string;
  /** A password or a token. */
  readonly secret: string;
  readonly caFile: string;
  /** Key and certificate, for the mechanism SSL. */
  readonly identityFile: string;
  readonly count: number;
}

/** Runs trials; the outcome of each is "ok", or the client's own error. */
export type RunTrials = (trials: readonly LoginTrial[]) => Promise<string[]>;

/** A program that reads one trial a line, with tabs between its fields. */
export function inProgram(command: string, words: () => readonly string[]): RunTrials {
  return async (trials) => {
    const input = trials
      .map(
        ({ name, address, mechanism, user, secret, caFile, identityFile, count }) =>
          `${[name, address, mechanism, user, secret, caFile, identityFile, count].join("\t")}\n`,
      )
      .join("");
    return (await output(command, words(), { input, limitMs: 180_000 })).trimEnd().split("\n");
  };
}

/** A client in this process. */
export function inProcess(trial: (one: LoginTrial) => Promise<void>): RunTrials {
  return (trials) => Promise.all(trials.map((one) => trial(one).then(() => "ok", messagesOf)));
}

function messagesOf(error: unknown): string {
  const { cause, errors = [] } = error as { cause?: unknown; errors?: unknown[] };
  return [messageOf(error), ...[cause ?? [], errors].flat().map(messagesOf)].join(" ");
}
