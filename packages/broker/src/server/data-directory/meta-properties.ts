import { isUuid } from "@naru/protocol";
import { TextDecoder, type Disk } from "@naru/runtime";
import { DataFolderError } from "./data-directory-error.ts";
import { METADATA_DIRECTORY } from "./partition-directories.ts";

/**
 * `meta.properties` identifies the owner of a data directory. It holds Java properties, in any
 * order:
 *
 *   version=1
 *   cluster.id=<22 characters>    the cluster, the same on every node
 *   node.id=<number>              the node
 *   directory.id=<22 characters>  this directory; identifies the voter in the metadata quorum
 *
 * A broker that was migrated from ZooKeeper keeps `version=0`, with `broker.id` for `node.id`.
 *
 * The file is written last, so its presence means that the directory is fully formatted.
 */
export interface MetaProperties {
  readonly clusterId: string;
  readonly nodeId: number;
  /** Undefined in directories formatted before Kafka 3.7. */
  readonly directoryId: string | undefined;
}

export const META_PROPERTIES = "meta.properties";
const FILE_BYTES_MAX = 65_536;

export function formatMetaProperties(meta: MetaProperties): string {
  const lines = [
    "#",
    "version=1",
    `cluster.id=${meta.clusterId}`,
    `node.id=${meta.nodeId}`,
    ...(meta.directoryId === undefined ? [] : [`directory.id=${meta.directoryId}`]),
  ];
  return `${lines.join("\n")}\n`;
}

/** Reads the file in a data directory. Throws a DataFolderError if it is invalid. */
export function readMetaProperties(disk: Disk, directory: string): MetaProperties {
  const path = `${directory}/${META_PROPERTIES}`;
  const text = new TextDecoder().decode(disk.readWhole(path, FILE_BYTES_MAX));
  const properties = parseProperties(text);
  const damagedError = (finding: string): DataFolderError =>
    new DataFolderError("DAMAGED", `${path}: ${finding}`);

  const version = properties.get("version");
  if (version === "0" && disk.stat(`${directory}/${METADATA_DIRECTORY}`) === undefined) {
    throw damagedError(
      "found version=0, and no metadata log. The directory belongs to a ZooKeeper cluster, and does not contain " +
        "its metadata. To keep the data, migrate the cluster to KRaft with Apache Kafka 3.9, then upgrade it to " +
        "Apache Kafka 4 and run 'kafka-features.sh --bootstrap-server HOST:PORT upgrade --release-version 4.0'. " +
        "To start without the data, choose an empty data directory.",
    );
  }
  if (version !== "0" && version !== "1") {
    throw damagedError(`found version=${version ?? "(none)"}, expected version=1.`);
  }

  return parseIdentity(properties, damagedError);
}

function parseIdentity(
  properties: ReadonlyMap<string, string>,
  damagedError: (finding: string) => Error,
): MetaProperties {
  const clusterId = properties.get("cluster.id");
  if (clusterId === undefined || clusterId === "") throw damagedError("cluster.id is missing.");
  const nodeKey = properties.get("version") === "0" ? "broker.id" : "node.id";
  const nodeId = properties.get(nodeKey);
  if (nodeId === undefined || !/^\d{1,10}$/.test(nodeId)) {
    throw damagedError(`found ${nodeKey}=${nodeId ?? "(none)"}, expected a number.`);
  }
  const directoryId = properties.get("directory.id");
  if (directoryId !== undefined && !isUuid(directoryId)) {
    throw damagedError(
      `found directory.id=${directoryId}, expected 22 characters of URL-safe base64.`,
    );
  }
  return { clusterId, nodeId: Number(nodeId), directoryId };
}

/**
 * Parses the subset of Java properties that Kafka writes here: comments, `=` or `:`, and escapes.
 */
function parseProperties(text: string): Map<string, string> {
  const properties = new Map<string, string>();
  for (const line of text.split(/\r\n|\n|\r/)) {
    const match = /^\s*([^#!\s=:][^\s=:]*)\s*[=:\s]\s*(.*)$/.exec(line);
    if (match !== null) properties.set(match[1]!, match[2]!.trimEnd().replaceAll(/\\(.)/g, "$1"));
  }
  return properties;
}
