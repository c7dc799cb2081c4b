/**
 * The folder of `naru quorum start`.
 *
 *   quorum.json                 the controllers of this machine, and the steps that are done
 *   controller-100/             a data folder of Apache Kafka
 *   controller-100.properties   its settings, written at each start
 *   controller-100.log
 *   __cluster_metadata-0/       with --from: the old node's metadata as it was
 *
 * quorum.json is replaced atomically after each step, so a start after kill -9 goes on from there.
 */
import * as path from "node:path";
import { METADATA_FOLDER, replaceFile } from "@naru/broker/tools";
import type { Disk, DiskLock } from "@naru/runtime";

export interface LocalController {
  readonly nodeId: number;
  readonly port: number;
  /** A voter that was removed from the quorum is not started again. */
  readonly state: "joining" | "voter" | "removed";
}

export interface QuorumPlan {
  /**
   * preparing: no other node has seen the folders, so they may be made anew.
   * prepared: the folders are the cluster's metadata.
   * configured: ELR and min.insync.replicas are set, too.
   */
  readonly stage: "preparing" | "prepared" | "configured";
  readonly clusterId: string;
  readonly host: string;
  readonly controllers: readonly LocalController[];
  /** With --from: the path to which the old metadata is renamed when the old node gives it up. */
  readonly retired?: string;
}

const PLAN = "quorum.json";
const PLAN_BYTES_MAX = 65_536;
const NOTHING: QuorumPlan = { stage: "preparing", clusterId: "", host: "", controllers: [] };

export class QuorumFolder {
  readonly path: string;
  plan = NOTHING;
  readonly #disk: Disk;
  readonly #lock: DiskLock;

  /** Locks the folder, which is made when missing. Throws for one that holds something else. */
  constructor(disk: Disk, folder: string) {
    this.#disk = disk;
    this.path = path.resolve(folder);
    disk.makeFolder(this.path);
    const names = disk.list(this.path).map(({ name }) => name);
    const strange = names.find((name) => ![".lock", "lost+found", `${PLAN}.tmp`].includes(name));
    if (strange !== undefined && !names.includes(PLAN)) {
      throw new Error(
        `${this.path}: found ${strange} and no ${PLAN}, expected the folder of a quorum or a new ` +
          "one. Choose another --data-dir; the folder of a node goes into --from.",
      );
    }
    this.#lock = disk.lock(`${this.path}/.lock`);
    if (strange !== undefined) this.plan = readPlan(disk, `${this.path}/${PLAN}`);
  }

  dataDirOf({ nodeId }: Pick<LocalController, "nodeId">): string {
    return `${this.path}/controller-${nodeId}`;
  }

  async save(change: Partial<QuorumPlan>): Promise<void> {
    this.plan = { ...this.plan, ...change };
    const text = `${JSON.stringify(this.plan, undefined, 2)}\n`;
    await replaceFile(this.#disk, `${this.path}/${PLAN}`, Buffer.from(text));
  }

  saveState(nodeId: number, state: LocalController["state"]): Promise<void> {
    const controllers = this.plan.controllers.map((each) =>
      each.nodeId === nodeId ? { ...each, state } : each,
    );
    return this.save({ controllers });
  }

  /** Throws away what an earlier preparation has left. */
  async clear(): Promise<void> {
    this.plan = NOTHING;
    await this.save({});
    await this.#disk.syncFolder(path.dirname(this.path));
    for (const { name, kind } of this.#disk.list(this.path)) {
      if (name !== METADATA_FOLDER && !name.startsWith("controller-")) continue;
      const entry = `${this.path}/${name}`;
      await (kind === "folder" ? this.#disk.removeFolder(entry) : this.#disk.unlink(entry));
    }
  }

  release(): void {
    this.#lock.release();
  }
}

function readPlan(disk: Disk, file: string): QuorumPlan {
  const text = new TextDecoder().decode(disk.readWhole(file, PLAN_BYTES_MAX));
  try {
    return JSON.parse(text) as QuorumPlan;
  } catch (error) {
    throw new Error(`${file}: found no JSON. Put back a copy of it.`, { cause: error });
  }
}
