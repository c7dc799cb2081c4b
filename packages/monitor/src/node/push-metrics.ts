import { createSocket } from "node:dgram";
import { lookup } from "node:dns/promises";
import { once } from "node:events";
import { OutageLog } from "@naru/client/tools";
import { messageOf, type Clock, type Logger } from "@naru/runtime";
import { dogStatsdDatagrams } from "../exporters/dogstatsd.ts";
import { otlpRequests } from "../exporters/otlp.ts";
import type { LagView } from "../lag-view.ts";
import { parseAddress, type MonitorSettings } from "../monitor-options.ts";
import { httpRequest } from "./http-request.ts";

/** An agent's receive buffer holds about a hundred datagrams, and drops any beyond that. */
const DATAGRAMS_PER_BURST = 16;

interface PushContext {
  readonly view: LagView;
  readonly settings: MonitorSettings;
  readonly clock: Clock;
  readonly signal: AbortSignal;
}

/**
 * Returns a function that pushes the metrics of a poll to Datadog and OTLP, if configured. A poll
 * is skipped while the previous push is in flight. Only the first of consecutive failures is
 * logged, and then the recovery.
 */
export function metricsPusher(
  settings: MonitorSettings,
  clock: Clock,
  logger: Logger,
): (view: LagView, signal: AbortSignal) => void {
  const targets = [
    ...(settings.datadog === undefined
      ? []
      : [{ name: `DogStatsD at ${settings.datadog}`, send: sendToDatadog }]),
    ...(settings.otlp === undefined
      ? []
      : [{ name: `OTLP at ${new URL(settings.otlp).host}`, send: sendToOtlp }]),
  ].map((target) => ({ ...target, isBusy: false }));
  const outages = new OutageLog(logger);

  const push = async (
    target: (typeof targets)[number],
    view: LagView,
    signal: AbortSignal,
  ): Promise<void> => {
    target.isBusy = true;
    const failure = await target.send({ view, settings, clock, signal }).catch(messageOf);
    if (failure === undefined) outages.recovered(target.name);
    else if (!signal.aborted)
      outages.failed(target.name, `cannot send metrics to ${target.name}: ${failure}`);
    target.isBusy = false;
  };
  return (view, signal) => {
    for (const target of targets) if (!target.isBusy) void push(target, view, signal);
  };
}

async function sendToDatadog({ view, settings, clock, signal }: PushContext): Promise<void> {
  const { host, port } = parseAddress(settings.datadog!)!;
  // Resolve on every push, as a container's address can change. Agents default to IPv4.
  const { address, family } = await lookup(host, { order: "ipv4first" });
  await using socket = createSocket(family === 6 ? "udp6" : "udp4");
  const socketFailure = new AbortController();
  socket.on("error", (error) => socketFailure.abort(error));
  socket.connect(port, address);
  await once(socket, "connect");
  let count = 0;
  for (const datagram of dogStatsdDatagrams(view, settings.detail)) {
    await new Promise<void>((resolve, reject) =>
      socket.send(datagram, (error) => (error === null ? resolve() : reject(error))),
    );
    if (count++ % DATAGRAMS_PER_BURST === 0) await clock.after(1, signal);
    socketFailure.signal.throwIfAborted();
  }
}

async function sendToOtlp({ view, settings, clock, signal }: PushContext): Promise<void> {
  const url = new URL(settings.otlp!);
  if (url.pathname === "/") url.pathname = "/v1/metrics";
  for (const body of otlpRequests(view, clock.nowMs(), settings))
    await httpRequest({ url: url.href, body, clock, signal });
}
