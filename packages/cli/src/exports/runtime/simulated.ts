export { simulatedRuntime } from "@naru/runtime/simulated";
export type { SimulatedRuntime, SimulatedRuntimeOptions } from "@naru/runtime/simulated";
