// Internal exports for the console, which extends the monitor's HTTP server.
export { bearerOf, isSameSecret } from "./node/guards.ts";
export { monitorApp, serveExtended, serverProblemsOf } from "./node/monitor-server.ts";
export type { ServerExtension } from "./node/monitor-server.ts";
