// Internal exports for the local clusters of the `naru` command.
export { clientMachine, type ClientMachine } from "./client-machine.ts";
export { freePorts, type FreePorts } from "./free-ports.ts";
