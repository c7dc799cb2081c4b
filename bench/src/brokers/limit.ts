import * as path from "node:path";
import { newDirectory } from "@naru/harness/temp-directories";
import { freePort } from "@naru/harness/ports";
import type { Contestant } from "./measured-broker.ts";
import { spawnBroker } from "./spawned-broker.ts";

/** A minimal Node server that supports only the raw loads and has no topics. */
export const upperBoundServer: Contestant = {
  name: "the limit",
  version: "the limit: a bare Node server (bench/src/brokers/limit-server.mjs)",
  unavailableReason: async () => undefined,
  async spawn({ directory = newDirectory("bench-limit"), port } = {}) {
    const script = path.join(import.meta.dirname, "limit-server.mjs");
    const location = { directory, port: port ?? (await freePort()) };
    // The script loads CRC32C from the sources, and a fresh clone has no compiled packages.
    const args = ["--conditions=@naru/source", script, String(location.port), directory];
    return spawnBroker([process.execPath, ...args], location);
  },
};
