import { readLayout, type PlacedBroker } from "@naru/client/tools";
import type { Io } from "../io.ts";
import { addressText } from "../name-of.ts";
import { inUnits } from "../progress.ts";
import { withKafka, type Services } from "../services.ts";
import { table, type Column } from "../table.ts";
import type { ListOptions } from "./broker-options.ts";

interface Row {
  readonly nodeId: number;
  readonly address: string;
  readonly rack: string | null;
  readonly leaders: number;
  readonly replicas: number;
  readonly inSync: number;
  readonly bytes: number | null;
  readonly state: "running" | "cordoned" | "unreachable" | "down";
}

const columns: readonly Column<Row>[] = [
  { title: "BROKER", isNumber: true, cell: ({ nodeId }) => nodeId },
  { title: "ADDRESS", cell: ({ address }) => address },
  { title: "RACK", cell: ({ rack }) => rack ?? "-" },
  { title: "LEADERS", isNumber: true, cell: ({ leaders }) => leaders },
  { title: "REPLICAS", isNumber: true, cell: ({ replicas }) => replicas },
  { title: "IN-SYNC", isNumber: true, cell: ({ inSync }) => inSync },
  { title: "BYTES", isNumber: true, cell: ({ bytes }) => (bytes === null ? "-" : inUnits(bytes)) },
  { title: "STATE", cell: ({ state }) => state },
];

/** Runs `broker list`. Returns 0 even if some brokers are down. */
export async function listBrokers(
  options: ListOptions,
  services: Services,
  io: Io,
): Promise<number> {
  const { brokers, partitions } = await withKafka(services, options, (kafka) =>
    readLayout(kafka.admin()),
  );
  const rows = brokers.map((broker): Row => {
    const { nodeId, sizes } = broker;
    return {
      nodeId,
      address: addressText(broker),
      rack: broker.rack ?? null,
      leaders: partitions.filter(({ leader }) => leader === nodeId).length,
      replicas: partitions.filter(({ replicas }) => replicas.includes(nodeId)).length,
      inSync: partitions.filter(({ isr }) => isr.includes(nodeId)).length,
      bytes: sizes === undefined ? null : [...sizes.values()].reduce((sum, each) => sum + each, 0),
      state: stateOf(broker),
    };
  });
  for (const line of options.json ? [JSON.stringify(rows)] : table(columns, rows)) io.out(line);
  return 0;
}

function stateOf({ isFenced, isCordoned, sizes }: PlacedBroker): Row["state"] {
  if (isFenced) return "down";
  if (sizes === undefined) return "unreachable";
  return isCordoned ? "cordoned" : "running";
}
