import { MixedNodes, WAIT_TIMEOUT_MS } from "@naru/harness/brokers/mixed-nodes";
import { apacheKafka } from "@naru/harness/prerequisites";
import { brokerIncidents } from "./broker-incidents.ts";
import { reassignmentIncidents } from "./reassignment-incidents.ts";
import { bothTargets, type Suite } from "../runner/suite.ts";

const settings = {
  "offsets.topic.num.partitions": 1,
  "auto.leader.rebalance.enable": "false",
  "replica.fetch.max.bytes": 1_024,
  "replica.fetch.response.max.bytes": 4_096,
  "replica.fetch.backoff.ms": 100,
  "broker.heartbeat.interval.ms": 200,
};

/** Reproduces public bug reports. The checks share one cluster and depend on their order. */
export const clusterIncidents: Suite = {
  name: "cluster-incidents",
  about:
    "incidents that operators reported: lost brokers, changed addresses and stalled reassignments",
  targets: bothTargets,
  needs: [apacheKafka],
  limitMs: 3 * WAIT_TIMEOUT_MS,
  async run({ check, target }) {
    const kind = target.name === "naru" ? "naru" : "java";
    await using nodes = await MixedNodes.create({
      controllers: 1,
      controllerKind: kind,
      brokers: 4,
      settings,
    });
    await Promise.all([1, 2, 3].map((id) => nodes.start(id, kind)));
    for (const [name, incident] of Object.entries({
      ...brokerIncidents,
      ...reassignmentIncidents,
    })) {
      await check(name, () => incident(nodes));
    }
  },
};
