import type { ClientName, OpenClient } from "./client-load.ts";

const modules: Record<ClientName, () => Promise<{ open: OpenClient }>> = {
  naru: () => import("./naru.ts"),
  kafkajs: () => import("./kafkajs.ts"),
  "kafka-ts": () => import("./kafka-ts.ts"),
  platformatic: () => import("./platformatic.ts"),
};

/** Loads only the named client, so that the others use no memory. */
export async function loadClient(name: ClientName): Promise<OpenClient> {
  return (await modules[name]()).open;
}
