import assert from "node:assert/strict";
import * as fs from "node:fs";
import { eventually } from "@naru/harness/brokers/mixed-nodes";
import type { RunningProcess } from "@naru/harness/processes";
import { CliSession, interrupt, pidOf } from "../../cluster/cli-session.ts";
import { NODE_IDS } from "../../cluster/three-machines.ts";
import type { SuiteContext } from "../../runner/suite.ts";
import { brokerDashboardQueries } from "./dashboard-queries.ts";
import { DAY_MS, MonitoredMachines } from "./monitored-machines.ts";

/** Matches the dashboard queries that have data only on secure combined nodes. */
export const QUORUM_QUERY = /naru_(quorum|certificate|controller_restarts)_/;
const ALL_RENEWED =
  'count(naru_certificate_expiry_timestamp_seconds{process="kafka"} > time() + 300 * 86400) == 3';
/** Long enough to start nodes on a busy machine. */
const SHORT_LIFETIME_MS = 75_000;

/** Runs the procedures of docs/operating/quorum-maintenance.md with real controllers. */
export async function checkQuorumMaintenance({ check, isLong, note }: SuiteContext): Promise<void> {
  await check(
    "a hung controller and old certificates fire alerts, and are replaced",
    checkHungController,
  );
  if (!isLong) return note("--all adds: expired certificates, and resizing a quorum");

  await check(
    "an expired certificate fires an alert, and its replacement is loaded",
    checkOneExpiredCert,
  );
  await check("a quorum whose certificates have all expired is kept until a restart", () =>
    checkAllExpiredCerts({ note }),
  );
  await check(
    "three nodes grow to five and shrink, and a leftover voter fires alerts",
    checkResize,
  );
}

async function checkHungController(): Promise<void> {
  await using stack = new AsyncDisposableStack();
  const cluster = await MonitoredMachines.start(stack, DAY_MS);
  await cluster.untilInSync(3);
  await cluster.untilFiring("NaruCertificateExpiring", 'process="kafka"');
  for (const each of brokerDashboardQueries({ job: "naru" }))
    if (QUORUM_QUERY.test(each)) await cluster.until(each);

  const { nodes } = cluster.machines;
  const hungId = await cluster.leaderId();
  const otherIds = NODE_IDS.filter((id) => id !== hungId);
  const safeToStopCommand = `broker safe-to-stop ${otherIds[0]}`;
  await eventually("a node that is safe to stop", () => cluster.run(safeToStopCommand));

  process.kill(pidOf(nodes.get(hungId)!, "The controller"), "SIGSTOP");
  // A new certificate could restart the hung controller before its hang is detected.
  await cluster.replaceCertificates(otherIds);
  await cluster.untilFiring("NaruVoterOutOfSync", `voter="${hungId}"`);
  await cluster.untilFiring("NaruQuorumAtRisk");
  const [list, refusal] = await Promise.all([
    cluster.run("broker list"),
    cluster.runExpectingFailure(safeToStopCommand),
  ]);
  assert.match(list, new RegExp(`^ +${hungId} .* offline$`, "m"));
  assert.match(refusal, /1 of 3 voters/);

  await eventually("a restart", () => assert.match(nodes.get(hungId)!.stderr, /has not responded/));
  for (const id of otherIds) assert.doesNotMatch(nodes.get(id)!.stderr, /Restarting the/);
  await cluster.replaceCertificates([hungId]);
  await cluster.untilFiring("NaruControllerRestarted", 'reason="hang"');

  await cluster.until(ALL_RENEWED);
  await cluster.untilInSync(3);
  await cluster.until('absent(ALERTS{alertname="NaruCertificateExpiring"})');
  for (const id of otherIds)
    assert.equal(nodes.get(id)!.stderr.match(/Restarting the/g)?.length, 1);
}

async function checkOneExpiredCert(): Promise<void> {
  await using stack = new AsyncDisposableStack();
  const cluster = await MonitoredMachines.start(stack, 365 * DAY_MS);

  // The node must exit although its controller hangs.
  const node = cluster.machines.nodes.get(3)!;
  process.kill(pidOf(node, "The controller"), "SIGSTOP");
  await interrupt(node);

  await cluster.replaceCertificates([3], SHORT_LIFETIME_MS);
  await cluster.machines.start(3, cluster.command(3));
  await cluster.untilFiring("NaruCertificateExpired", 'process="kafka"');

  await cluster.replaceCertificates([3]);
  await cluster.until(ALL_RENEWED);
  await eventually("a node that is safe to stop", () => cluster.run("broker safe-to-stop 1"));
}

async function checkAllExpiredCerts({ note }: Pick<SuiteContext, "note">): Promise<void> {
  await using stack = new AsyncDisposableStack();
  const cluster = await MonitoredMachines.start(stack, SHORT_LIFETIME_MS);
  const nodes = [...cluster.machines.nodes.values()];
  await cluster.untilFiring("NaruCertificateExpired", 'process="kafka"');

  await cluster.replaceCertificates(NODE_IDS);
  await eventually("a pending restart", () => {
    for (const { stderr } of nodes) assert.match(stderr, /needs a restart|Restarting the/);
  });
  const restarted = nodes.filter(({ stderr }) => stderr.includes("Restarting the"));
  // An election needs new connections, so a busy machine can end the quorum by itself.
  if (restarted.length > 1)
    assert.match(restarted[0]!.stderr, /No controller leads[^]*Restarting the/);
  note(`${restarted.length} controllers were restarted automatically`);

  await Promise.all(nodes.map(interrupt));
  await Promise.all(NODE_IDS.map((id) => cluster.machines.start(id, cluster.command(id))));
  await cluster.until(ALL_RENEWED);
  await eventually("a node that is safe to stop", () => cluster.run("broker safe-to-stop 1"));
}

async function checkResize(): Promise<void> {
  await using stack = new AsyncDisposableStack();
  const cluster = await MonitoredMachines.start(stack, 365 * DAY_MS);
  const { machines } = cluster;
  await using kafka = machines.client(machines.file(1, "naru-secure/admin.properties"));
  const values = Array.from({ length: 100 }, (_, index) => String(index).padStart(2, "0"));
  const producer = kafka.producer();
  await Promise.all(values.map((value) => producer.send({ topic: "orders", key: value, value })));

  const fiveVoters = [1, 2, 3, 4, 5].map((id) => machines.controller(id)).join();
  const withFiveVoters = (line: string): string =>
    line.replace(/--voters \S+/, `--voters ${fiveVoters}`);
  const add = (id: number): Promise<RunningProcess> => {
    const session = stack.use(new CliSession());
    fs.cpSync(machines.file(1, "naru-secure"), `${session.directory}/naru-secure`, {
      recursive: true,
    });
    return session.start(withFiveVoters(machines.command(id)));
  };
  const stop = async (id: number, node = machines.nodes.get(id)!): Promise<void> => {
    await eventually("a node that is safe to stop", () => cluster.run(`broker safe-to-stop ${id}`));
    await interrupt(node);
  };

  const added = await Promise.all([4, 5].map(add));
  await cluster.run("broker rebalance");
  await stop(1);
  await machines.start(1, withFiveVoters(cluster.command(1)));
  await cluster.untilInSync(5);

  for (const id of [5, 4]) {
    await cluster.run(`broker drain ${id}`);
    await stop(id, added[id - 4]);
    if (id === 4) {
      // Kafka's own tool unregisters only the broker.
      await kafka.admin().unregisterBroker(id);
      await cluster.untilFiring("NaruVoterOutOfSync", 'voter="4"');
      await cluster.untilFiring("NaruQuorumAtRisk");
      assert.match(await cluster.runExpectingFailure("broker safe-to-stop 1"), /2 of 4 voters/);
    }
    assert.match(await cluster.run(`broker remove ${id}`), /Removed voter/);
  }

  await stop(1);
  await kafka.admin().createTopic({ name: "later", replicationFactor: 2 });
  await machines.start(1, cluster.command(1));
  await cluster.untilInSync(3);

  await using consumer = kafka.consumer({ topics: ["orders"], autoOffsetReset: "earliest" });
  const read: string[] = [];
  for await (const { value } of consumer.records({ until: "end" })) read.push(String(value));
  assert.deepEqual(read.toSorted(), values);
}
