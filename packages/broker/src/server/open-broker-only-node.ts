import { controllerAddresses } from "../config/combined-node.ts";
import type { NodeMetrics } from "../metrics/node-metrics.ts";
import type { OpenedData } from "./opened-data.ts";
import { QuorumMonitor } from "./quorum-monitor.ts";
import { joinCluster, type JoinOptions } from "./remote-controller/join-cluster.ts";

/** Joins the cluster as a broker without a controller. With metrics, also monitors the quorum. */
export async function openBrokerOnlyNode(
  options: JoinOptions & { readonly metrics: NodeMetrics | undefined },
): Promise<OpenedData> {
  const { metrics, settings } = options;
  if (metrics === undefined) return joinCluster(options);

  metrics.setWaitingFor(
    `the cluster metadata from ${controllerAddresses(settings.config).join(", ")}.`,
  );
  const data = await joinCluster(options);

  const monitor = new QuorumMonitor(options);
  const close = (): Promise<void> => {
    monitor.close();
    return data.close();
  };
  return { ...data, close, abandon: close };
}
