import {
  readLayout,
  type ClusterLayout,
  type PlacedBroker,
  type PublicAdmin,
} from "@naru/client/tools";
import type { Clock } from "@naru/runtime";
import type { Io } from "../io.ts";
import { addressText } from "../name-of.ts";
import { formatBinaryBytes } from "../progress.ts";
import { withKafka, type Services } from "../services.ts";
import { table, type Column } from "../table.ts";
import type { ListOptions } from "./broker-options.ts";
import { voterHealth, voterWarnings, type VoterHealth } from "./voter-health.ts";

/** Maximum wait for a DescribeQuorum that is still in flight when all other requests are done. */
const QUORUM_GRACE_MS = 1_000;

interface Row {
  readonly nodeId: number;
  readonly address: string;
  readonly rack: string | null;
  readonly leaders: number;
  readonly replicas: number;
  readonly inSync: number;
  readonly bytes: number | null;
  readonly state: "running" | "cordoned" | "unreachable" | "down";
  /** Null if the node is not a voter, or if the quorum was not described. */
  readonly voter: VoterHealth["state"] | null;
}

const columns: readonly Column<Row>[] = [
  { title: "BROKER", isNumber: true, cell: ({ nodeId }) => nodeId },
  { title: "ADDRESS", cell: ({ address }) => address },
  { title: "RACK", cell: ({ rack }) => rack ?? "-" },
  { title: "LEADERS", isNumber: true, cell: ({ leaders }) => leaders },
  { title: "REPLICAS", isNumber: true, cell: ({ replicas }) => replicas },
  { title: "IN-SYNC", isNumber: true, cell: ({ inSync }) => inSync },
  {
    title: "BYTES",
    isNumber: true,
    cell: ({ bytes }) => (bytes === null ? "-" : formatBinaryBytes(bytes)),
  },
  { title: "STATE", cell: ({ state }) => state },
];
const voterColumn: Column<Row> = { title: "VOTER", cell: ({ voter }) => voter ?? "-" };

/** Runs `broker list`. Returns 0 even if some brokers are down. */
export async function listBrokers(
  options: ListOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const { brokers, partitions, voters } = await withKafka(services, options, (kafka) =>
    readCluster(kafka.admin(), services.runtime.clock, io),
  );

  const rows = brokers.map((broker): Row => {
    const { nodeId, sizes } = broker;
    return {
      nodeId,
      address: broker.port < 0 ? "-" : addressText(broker),
      rack: broker.rack ?? null,
      leaders: partitions.filter(({ leader }) => leader === nodeId).length,
      replicas: partitions.filter(({ replicas }) => replicas.includes(nodeId)).length,
      inSync: partitions.filter(({ isr }) => isr.includes(nodeId)).length,
      bytes: sizes === undefined ? null : [...sizes.values()].reduce((sum, each) => sum + each, 0),
      state: stateOf(broker),
      voter: voters.find((voter) => voter.nodeId === nodeId)?.state ?? null,
    };
  });

  const hasCombinedNodes = voters.length > 1 && rows.some(({ voter }) => voter !== null);
  const visibleColumns = hasCombinedNodes ? [...columns, voterColumn] : columns;
  for (const line of options.json ? [JSON.stringify(rows)] : table(visibleColumns, rows))
    io.out(line);
  for (const warning of voterWarnings(voters)) io.err(warning);
  return 0;
}

/** Returns no voters if the quorum cannot be described, as on many hosted clusters. */
async function readCluster(
  admin: PublicAdmin,
  clock: Clock,
  io: Io,
): Promise<ClusterLayout & { readonly voters: readonly VoterHealth[] }> {
  const quorumTimeout = new AbortController();
  const voters = admin
    .describeMetadataQuorum({ signal: quorumTimeout.signal })
    .then(voterHealth, () => []);
  const layout = await readLayout(admin);

  const timer = clock.schedule(QUORUM_GRACE_MS, () => {
    io.err("The metadata quorum did not respond in time, so the state of its voters is unknown.");
    quorumTimeout.abort();
  });
  return { ...layout, voters: await voters.finally(() => timer.cancel()) };
}

function stateOf({ isFenced, isCordoned, sizes }: PlacedBroker): Row["state"] {
  if (isFenced) return "down";
  if (sizes === undefined) return "unreachable";
  return isCordoned ? "cordoned" : "running";
}
