import { spawn } from "node:child_process";
import { once } from "node:events";
import { messageOf, type Clock } from "@naru/runtime";
import { slackBody, webhookBody, type AlertText } from "../alerts/alert-message.ts";
import type { Receiver } from "../alerts/alerting.ts";
import { parseReceiver, settingsOf, type MonitorOptions } from "../monitor-options.ts";
import { httpRequest } from "./http-request.ts";

const PROGRAM_MS_MAX = 30_000;

/** Creates the receiver for a validated specification, such as `slack:URL`. */
export function openReceiver(text: string, clock: Clock): Receiver {
  const { kind, target } = parseReceiver(text)!;
  if (kind === "exec")
    return {
      name: `exec ${target}`,
      send: (message, signal) => runProgram(target, webhookBody(message), signal),
    };
  const bodyOf = kind === "slack" ? slackBody : webhookBody;
  return {
    name: `${kind} at ${new URL(target).host}`,
    send: async (message, signal) =>
      void (await httpRequest({ url: target, body: bodyOf(message), clock, signal })),
  };
}

/** Runs a program without a shell, so that group ids reach it only as data on stdin. */
async function runProgram(program: string, input: object, signal: AbortSignal): Promise<void> {
  const child = spawn(program, {
    stdio: ["pipe", "ignore", "inherit"],
    timeout: PROGRAM_MS_MAX,
    killSignal: "SIGKILL",
    signal,
  });
  // A program may exit without reading stdin. Only its exit code matters.
  child.stdin.on("error", () => {});
  child.stdin.end(`${JSON.stringify(input)}\n`);
  const [code, exitSignal] = await once(child, "exit").catch((error: unknown) => {
    throw new Error(`the program could not be started (${messageOf(error)}).`, { cause: error });
  });
  if (code !== 0)
    throw new Error(
      `the program exited with ${code === null ? exitSignal : `exit code ${code}`}, expected 0.`,
    );
}

/** Sends a test alert to each receiver in `options.alert`. `failure` is null on success. */
export function sendTestAlert(
  options: MonitorOptions,
  clock: Clock,
): Promise<{ name: string; failure: string | null }[]> {
  const { alert, clusterName, publicUrl } = settingsOf(options);
  const nowMs = clock.nowMs();
  const testAlert: AlertText = {
    alertname: "NaruTestAlert",
    groupId: null,
    isOver: false,
    sinceMs: nowMs,
    health: "ok",
    title: "This is a test of Naru's alerts",
    why: "No action is needed.",
    firstStep: "",
  };

  return Promise.all(
    alert.map(async (text) => {
      const receiver = openReceiver(text, clock);
      const sent = receiver.send(
        { clusterName, publicUrl, nowMs, alerts: [testAlert] },
        new AbortController().signal,
      );
      return { name: receiver.name, failure: await sent.then(() => null, messageOf) };
    }),
  );
}
