// Injects a power loss or an I/O error at one disk call of the workload, and verifies the recovered
// data.
import type { DiskErrorCode } from "@naru/runtime";
import { SimulatedRandom, simulatedRuntime, type SimulatedNode } from "@naru/runtime/simulated";
import { Guarantees, runWorkload, machineOf, startAt } from "./crash-workload.ts";
import { checkGuarantees } from "./crash-guarantees.ts";

/**
 * Cuts the power at disk call `call` of the workload, and verifies `outcomes` random post-crash
 * states of the disk.
 */
export async function crashAt(
  call: number,
  { outcomes, crashAgainAt }: { outcomes: number; crashAgainAt?: number },
): Promise<"crashed" | "lived on"> {
  const sim = simulatedRuntime({ seed: call });
  const machine = machineOf(sim, sim.node("broker").disk, "first life");
  const guarantees = new Guarantees();
  machine.disk.crashAt(call);
  let hasLived = true;
  await sim.run(runWorkload(sim, machine, guarantees)).catch((error: unknown) => {
    hasLived = false;
    if (!machine.disk.isCrashed) throw error;
  });
  machine.crash();
  for (let outcome = 0; outcome < outcomes; outcome += 1) {
    const seed = `${call}/${outcome}`;
    let after = turnedOn(machine, seed);
    try {
      if (crashAgainAt !== undefined) {
        // Cuts the power again during recovery.
        after.disk.crashAt(crashAgainAt);
        await sim.run(checkGuarantees(sim, after, guarantees)).catch((error: unknown) => {
          if (!after.disk.isCrashed) throw error;
        });
        after.crash();
        guarantees.isClean = false;
        after = turnedOn(after, `${seed} again`);
      }
      await sim.run(checkGuarantees(sim, after, guarantees));
    } catch (error) {
      throw new Error(`crash at disk call ${call}, outcome ${outcome}`, { cause: error });
    }
    after.crash();
  }
  return hasLived ? "lived on" : "crashed";

  function turnedOn(off: SimulatedNode, seed: string): SimulatedNode {
    return machineOf(sim, off.disk.crash(new SimulatedRandom(seed)), seed);
  }
}

/** Fails one disk call of the workload, then cuts the power and verifies the recovered data. */
export async function failAt(
  call: number,
  code: DiskErrorCode,
): Promise<"failed" | "lived on" | "not reached"> {
  const sim = simulatedRuntime({ seed: call });
  const machine = machineOf(sim, sim.node("broker").disk, "first life");
  const guarantees = new Guarantees();
  machine.disk.failAt(call, code);
  let hasLived = true;
  await sim.run(runWorkload(sim, machine, guarantees)).catch(() => {
    hasLived = false;
  });
  const wasReached = machine.disk.callCount >= call;
  machine.crash();
  const after = machineOf(sim, machine.disk.crash(new SimulatedRandom(call)), "after");
  await sim.run(checkGuarantees(sim, after, guarantees)).catch((error: unknown) => {
    throw new Error(`${code} at disk call ${call}`, { cause: error });
  });
  if (!wasReached) return "not reached";
  return hasLived ? "lived on" : "failed";
}

/** Fails one sync of the workload, restarts without a reboot, and then cuts the power. */
export async function failSync(syncNumber: number): Promise<"failed" | "not reached"> {
  const sim = simulatedRuntime({ seed: syncNumber });
  const machine = machineOf(sim, sim.node("broker").disk, "first life");
  const guarantees = new Guarantees();
  let syncCount = 0;
  machine.disk.failAt(({ kind }) => kind.startsWith("sync") && ++syncCount === syncNumber, "EIO");
  await sim.run(runWorkload(sim, machine, guarantees)).catch((error: unknown) => {
    if (syncCount < syncNumber) throw error;
  });
  if (syncCount < syncNumber) return "not reached";
  const restarted = machine.kill();
  try {
    await sim.run(startAt(restarted).then((broker) => broker.close()));
    // The clean shutdown has declared everything durable, including the acks=1 records.
    guarantees.isClean = true;
    await sim.run(checkGuarantees(sim, restarted.crash(), guarantees));
  } catch (cause) {
    throw new Error(`sync ${syncNumber} failed`, { cause });
  }
  return "failed";
}
