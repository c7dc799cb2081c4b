/**
 * The directory of `naru quorum start`.
 *
 *   quorum.json                 the controllers of this machine, and the completed steps
 *   controller-100/             an Apache Kafka log directory
 *   controller-100.properties   its configuration, written at each start
 *   controller-100.log
 *   __cluster_metadata-0/       with --from: a copy of the old node's metadata
 *
 * quorum.json is replaced atomically after each step, so a start after kill -9 resumes from there.
 */
import * as path from "node:path";
import { METADATA_DIRECTORY, replaceFile, type ControllerSettings } from "@naru/broker/tools";
import type { Disk, DiskLock } from "@naru/runtime";
import { closeToOthers } from "@naru/runtime/node";

export interface LocalController {
  readonly nodeId: number;
  readonly port: number;
  /** A controller in state "removed" has left the quorum and is not started again. */
  readonly state: "joining" | "voter" | "removed";
}

export interface QuorumPlan {
  /**
   * How far the setup has progressed:
   *
   * - preparing: no other node has seen the directories, so they can be recreated.
   * - prepared: the directories hold the cluster's metadata.
   * - configured: ELR and min.insync.replicas are also set.
   */
  readonly stage: "preparing" | "prepared" | "configured";
  readonly clusterId: string;
  readonly host: string;
  readonly controllers: readonly LocalController[];
  /** With --from: the path to which the old node's metadata is renamed when it is retired. */
  readonly retired?: string;
  /** With --from: the settings of the old controller, which are defaults for the new ones. */
  readonly inherited?: ControllerSettings;
}

const PLAN_FILE = "quorum.json";
const PLAN_BYTES_MAX = 65_536;
const EMPTY_PLAN: QuorumPlan = { stage: "preparing", clusterId: "", host: "", controllers: [] };

export class QuorumDirectory {
  readonly path: string;
  plan = EMPTY_PLAN;
  readonly #disk: Disk;
  readonly #lock: DiskLock;

  /** Creates and locks the directory. Throws if it contains unrelated files. */
  constructor(disk: Disk, directory: string) {
    this.#disk = disk;
    this.path = path.resolve(directory);
    disk.makeFolder(this.path);
    const names = disk.list(this.path).map(({ name }) => name);
    const unexpected = names.find(
      (name) => ![".lock", "lost+found", `${PLAN_FILE}.tmp`].includes(name),
    );
    if (unexpected !== undefined && !names.includes(PLAN_FILE)) {
      throw new Error(
        `${this.path} is not a quorum directory: it contains ${unexpected} but no ${PLAN_FILE}. ` +
          "Choose another --data-dir. To migrate a node's data directory, pass it with " +
          "--from.",
      );
    }
    this.#lock = disk.lock(`${this.path}/.lock`);
    if (disk.outlivesProcess === true) closeToOthers(this.path);
    if (unexpected !== undefined) this.plan = readPlan(disk, `${this.path}/${PLAN_FILE}`);
  }

  dataDirOf({ nodeId }: Pick<LocalController, "nodeId">): string {
    return `${this.path}/controller-${nodeId}`;
  }

  async save(change: Partial<QuorumPlan>): Promise<void> {
    this.plan = { ...this.plan, ...change };
    const text = `${JSON.stringify(this.plan, undefined, 2)}\n`;
    await replaceFile(this.#disk, `${this.path}/${PLAN_FILE}`, Buffer.from(text));
  }

  saveState(nodeId: number, state: LocalController["state"]): Promise<void> {
    const controllers = this.plan.controllers.map((each) =>
      each.nodeId === nodeId ? { ...each, state } : each,
    );
    return this.save({ controllers });
  }

  /** Deletes the files of an earlier, incomplete preparation. */
  async clear(): Promise<void> {
    this.plan = EMPTY_PLAN;
    await this.save({});
    await this.#disk.syncFolder(path.dirname(this.path));
    for (const { name, kind } of this.#disk.list(this.path)) {
      if (name !== METADATA_DIRECTORY && !name.startsWith("controller-")) continue;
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
    throw new Error(`${file} is not valid JSON. Restore it from a backup.`, { cause: error });
  }
}
