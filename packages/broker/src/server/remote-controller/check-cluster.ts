import type { Network } from "@naru/runtime";
import { METADATA_VERSION, servedFeatures } from "../../metadata/feature-levels.ts";
import type { MetadataImage } from "../../metadata/metadata-image.ts";
import { DataFolderError } from "../data-folder/data-folder-error.ts";
import { probePort } from "../probe-port.ts";

/** Refuses a cluster that has finalized a feature at a level that Naru does not serve. */
export function checkFeatures({ features }: MetadataImage): void {
  const finalized = new Map(features.levels).set(METADATA_VERSION, features.metadataVersion);
  const lacking = [...finalized].flatMap(([name, level]) => {
    const { min, max } = servedFeatures.get(name) ?? { min: 0, max: 0 };
    const served = Math.min(Math.max(level, min), max);
    return served === level ? [] : [{ name, level, served }];
  });
  if (lacking.length === 0) return;
  const found = lacking.map(({ name, level }) => `${name}=${level}`).join(", ");
  const flags = lacking.map(({ name, served }) => `--feature ${name}=${served}`).join(" ");
  const verb = lacking.every(({ level, served }) => served > level) ? "upgrade" : "downgrade";
  throw new DataFolderError(
    "TOO_NEW",
    `The cluster has finalized ${found}, which Naru does not serve. ` +
      `Change that first: kafka-features.sh ${verb} ${flags}`,
  );
}

/** Refuses a node id under which a broker with another folder serves. */
export async function checkNodeId(
  { brokers }: MetadataImage,
  own: {
    readonly network: Network;
    readonly nodeId: number;
    readonly directoryId: string | undefined;
  },
): Promise<void> {
  const other = brokers.get(own.nodeId);
  const endpoint = other?.endpoints[0];
  if (other === undefined || other.fenced || endpoint === undefined) return;
  if (other.directories.some((id) => id === own.directoryId)) return;
  // A silent one may be dead: the registration then waits for the end of its session.
  if ((await probePort(own.network, endpoint)) !== "accepted") return;
  throw new DataFolderError(
    "WRONG_OWNER",
    `Broker ${own.nodeId} is running at ${endpoint.host}:${endpoint.port} with another folder. ` +
      "Give this one another id with --node-id, or stop that one.",
  );
}
