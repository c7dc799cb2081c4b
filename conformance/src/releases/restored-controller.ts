import * as fs from "node:fs";
import * as path from "node:path";
import { freePort } from "@naru/harness/ports";
import { runNaru, type StartOptions } from "./started-naru.ts";

/** The `num.partitions` of the first controller in the `restored-controller` fixture. */
export const INHERITED_PARTITION_COUNT = 7;

/** Deletes the controller of a stopped local cluster, and restores it from the brokers. */
export async function restoreController({ sources, directory }: StartOptions): Promise<void> {
  const controller = path.join(directory, "data/controller");
  const brokers = fs.globSync(path.join(directory, "data/broker-*"));
  fs.rmSync(controller, { recursive: true });

  await using _restored = await runNaru(sources, [
    "--role=controller",
    `--port=${await freePort()}`,
    `--data-dir=${controller}`,
    ...brokers.map((broker) => `--restore-from=${broker}`),
  ]);
}
