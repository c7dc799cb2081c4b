import assert from "node:assert/strict";
import { test } from "node:test";
import { silentLogger } from "@naru/runtime";
import { simulatedRuntime } from "@naru/runtime/simulated";
import { KEEPING_UP, ModelledGroup } from "../modelled-group.fixture.ts";
import { settingsOf, type MonitorOptions } from "../monitor-options.ts";
import { HistoryFile, IN_MEMORY } from "../node/history-file.ts";
import { ClusterState } from "../state/cluster-state.ts";
import { slackBody, webhookBody, type AlertMessage } from "./alert-message.ts";
import { Alerting, type Receiver } from "./alerting.ts";

/** Returns a receiver whose first `failures` sends fail. */
function inbox(failures = 0): Receiver & { messages: AlertMessage[] } {
  const messages: AlertMessage[] = [];
  let left = failures;
  return {
    name: "inbox",
    messages,
    send: async (message) =>
      left-- > 0 ? Promise.reject(new Error("away")) : void messages.push(message),
  };
}

/** Simulates one monitor run of ten minutes with a stalled group, and returns its warnings. */
async function run(
  receivers: Receiver[],
  options: MonitorOptions = {},
  history?: HistoryFile,
): Promise<string[]> {
  const warnings: string[] = [];
  const model = new ModelledGroup({ retentionMs: Infinity });
  model.simulate(1, KEEPING_UP);
  model.simulate(6, { in: 100, out: 0 });
  const watched = new ClusterState();
  watched.groups.set("billing", model.group);
  const sim = simulatedRuntime({ seed: 1, startMs: model.nowMs });
  const alerting = new Alerting({
    settings: settingsOf(options),
    receivers,
    clock: sim.clock,
    logger: { ...silentLogger, warn: (line) => void warnings.push(line) },
  });
  alerting.attachHistory(history);
  await sim.run(async () => {
    for (let minute = 0; minute < 10; minute += 1) {
      alerting.evaluate(watched, {
        isUp: true,
        failure: null,
        updatedMs: 0,
        lookMs: 0,
        notices: [],
      });
      await sim.clock.after(60_000);
      model.simulate(1, { in: 100, out: 0 });
    }
    await alerting.close();
  });
  return warnings;
}

test("a receiver's failures are logged once, and so is its recovery", async () => {
  assert.deepEqual(await run([inbox(3), inbox()]), [
    "inbox: away The alert will be retried.",
    "inbox: recovered.",
  ]);
});

test("a failing receiver is retried, and does not block other receivers", async () => {
  const receivers = [inbox(Infinity), inbox(3), inbox()];
  await run(receivers);
  assert.deepEqual(
    receivers.map(({ messages }) => messages.length),
    [0, 1, 1],
  );
});

test("after a restart, undelivered alerts are sent and delivered alerts are not repeated", async () => {
  const history = new HistoryFile(IN_MEMORY, { intervalMs: 10_000 });
  const receivers = [inbox(Infinity), inbox(), inbox()];
  for (const receiver of receivers) await run([receiver], {}, history);
  assert.deepEqual(
    receivers.map(({ messages }) => messages.length),
    [0, 1, 0],
  );
});

test("a muted group raises no alert, and only * is special in a pattern", async () => {
  const [muted, other] = [inbox(), inbox()];
  await run([muted], { mute: ["bill*"] });
  await run([other], { mute: ["bill", "bill.*", "("] });
  assert.deepEqual([muted.messages.length, other.messages.length], [0, 1]);
});

test("a Slack message has the group, start time, reason, next step and link, and escapes markup", async () => {
  const receiver = inbox();
  await run([receiver], { publicUrl: "https://lag.example/" });
  const message = receiver.messages[0]!;
  const [head, why, first] = (slackBody(message) as { text: string }).text.split("\n");
  assert.match(
    head!,
    /<https:\/\/lag.example\/#\/groups\/billing\|billing is stalled>\* since .*2027-01-15T08:06:10/,
  );
  assert.match(why!, /^orders-0 has been stuck at offset 6000 .* Lag: 36,000, waiting: /);
  assert.match(first!, /^Next step: Check the consumer's log/);
  const hostile = {
    ...message,
    alerts: [{ ...message.alerts[0]!, title: "<!channel>", why: "<!channel>" }],
  };
  assert.doesNotMatch(JSON.stringify(slackBody(hostile)), /<!channel/);
});

test("the commit interval of a group that rarely commits is restored after a restart", () => {
  const history = new HistoryFile(IN_MEMORY, { intervalMs: 10_000 });
  const isEverStalled = (): boolean => {
    const model = new ModelledGroup();
    const watched = new ClusterState();
    watched.groups.set("billing", model.group);
    const { clock } = simulatedRuntime({ seed: 1, startMs: model.nowMs });
    const alerting = new Alerting({
      settings: settingsOf({}),
      receivers: [],
      clock,
      logger: silentLogger,
    });
    alerting.attachHistory(history);
    alerting.restoreGroups(watched);
    model.simulate(50, { ...KEEPING_UP, commitEverySeconds: 900 });
    alerting.evaluate(watched, { isUp: true, failure: null, updatedMs: 0, lookMs: 0, notices: [] });
    return model.healths.has("stalled");
  };
  assert.deepEqual([isEverStalled(), isEverStalled()], [true, false]);
});

test("the webhook reports resolved only when the last stalled group has recovered", async () => {
  const models = {
    billing: new ModelledGroup({ retentionMs: Infinity }),
    shipping: new ModelledGroup({ retentionMs: Infinity }),
  };
  const sim = simulatedRuntime({ seed: 1, startMs: models.billing.nowMs });
  const history = new HistoryFile(IN_MEMORY, { intervalMs: 10_000 });
  const receiver = inbox();
  const watched = new ClusterState();
  // Each phase is a new run of the monitor.
  const phase = async (minutes: number, stalled: readonly string[]): Promise<void> => {
    const alerting = new Alerting({
      settings: settingsOf({}),
      receivers: [receiver],
      clock: sim.clock,
      logger: silentLogger,
    });
    alerting.attachHistory(history);
    for (let minute = 0; minute < minutes; minute += 1) {
      for (const [groupId, model] of Object.entries(models)) {
        const summary = model.simulate(1, { in: 100, out: stalled.includes(groupId) ? 0 : 10_000 });
        watched.groups.set(
          groupId,
          Object.assign(model.group, { groupId, summary: { ...summary, groupId } }),
        );
      }
      await sim.clock.after(60_000);
      alerting.evaluate(watched, {
        isUp: true,
        failure: null,
        updatedMs: 0,
        lookMs: 0,
        notices: [],
      });
    }
    await alerting.close();
  };
  await sim.run(async () => {
    await phase(1, []);
    await phase(10, ["billing", "shipping"]);
    await phase(5, ["shipping"]);
    await phase(5, []);
  });
  const bodies = receiver.messages.map((message) =>
    JSON.parse(JSON.stringify(webhookBody(message))),
  );
  const states = bodies.map(({ status, alerts }) => [
    status,
    ...alerts.map(
      (alert: { status: string; labels: { group: string } }) =>
        `${alert.labels.group} ${alert.status}`,
    ),
  ]);
  assert.deepEqual(states, [
    ["firing", "billing firing", "shipping firing"],
    ["firing", "billing resolved", "shipping firing"],
    ["resolved", "shipping resolved"],
  ]);
});
