// Injects a power loss or an I/O error at one disk call of the workload, and verifies the recovered
// data.
import type { DiskErrorCode } from "@naru/runtime";
import { SimulatedRandom, simulatedRuntime, type SimulatedNode } from "@naru/runtime/simulated";
import { Guarantees, runWorkload, machineOf, startBrokerOn } from "./crash-workload.ts";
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
  let hasCompleted = true;
  await sim.run(runWorkload(sim, machine, guarantees)).catch((error: unknown) => {
    hasCompleted = false;
    if (!machine.disk.isCrashed) throw error;
  });
  machine.crash();
  for (let outcome = 0; outcome < outcomes; outcome += 1) {
    const seed = `${call}/${outcome}`;
    let rebootedMachine = reboot(machine, seed);
    try {
      if (crashAgainAt !== undefined) {
        // Cuts the power again during recovery.
        rebootedMachine.disk.crashAt(crashAgainAt);
        await sim.run(checkGuarantees(sim, rebootedMachine, guarantees)).catch((error: unknown) => {
          if (!rebootedMachine.disk.isCrashed) throw error;
        });
        rebootedMachine.crash();
        guarantees.isClean = false;
        rebootedMachine = reboot(rebootedMachine, `${seed} again`);
      }
      await sim.run(checkGuarantees(sim, rebootedMachine, guarantees));
    } catch (error) {
      throw new Error(`crash at disk call ${call}, outcome ${outcome}`, { cause: error });
    }
    rebootedMachine.crash();
  }
  return hasCompleted ? "lived on" : "crashed";

  function reboot(crashedMachine: SimulatedNode, seed: string): SimulatedNode {
    return machineOf(sim, crashedMachine.disk.crash(new SimulatedRandom(seed)), seed);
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
  let hasCompleted = true;
  await sim.run(runWorkload(sim, machine, guarantees)).catch(() => {
    hasCompleted = false;
  });
  const wasReached = machine.disk.callCount >= call;
  machine.crash();
  const rebootedMachine = machineOf(sim, machine.disk.crash(new SimulatedRandom(call)), "after");
  await sim.run(checkGuarantees(sim, rebootedMachine, guarantees)).catch((error: unknown) => {
    throw new Error(`${code} at disk call ${call}`, { cause: error });
  });
  if (!wasReached) return "not reached";
  return hasCompleted ? "lived on" : "failed";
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
    await sim.run(startBrokerOn(restarted).then((broker) => broker.close()));
    // The clean shutdown has declared everything durable, including the acks=1 records.
    guarantees.isClean = true;
    await sim.run(checkGuarantees(sim, restarted.crash(), guarantees));
  } catch (cause) {
    throw new Error(`sync ${syncNumber} failed`, { cause });
  }
  return "failed";
}
