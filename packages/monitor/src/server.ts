// The monitor's HTTP server. A separate entry point, so that `naru lag` loads no web framework.
export { isHttpUrl } from "./monitor-options.ts";
export { bearerOf, isSameSecret } from "./node/guards.ts";
export { httpRequest } from "./node/http-request.ts";
export { monitorApp, serveMonitor, serverProblemsOf } from "./node/monitor-server.ts";
export type { MonitorServer, ServerExtension } from "./node/monitor-server.ts";
export type { ServerOptions } from "./server-options.ts";
