// The monitor's HTTP server. A separate entry point, so that `naru lag` loads no web framework.
export {
  /** @deprecated Internal to Naru, and exported by mistake. */
  isHttpUrl,
} from "./monitor-options.ts";
export {
  /** @deprecated Internal to Naru, and exported by mistake. */
  bearerOf,
  /** @deprecated Internal to Naru, and exported by mistake. */
  isSameSecret,
} from "./node/guards.ts";
export {
  /** @deprecated Internal to Naru, and exported by mistake. */
  httpRequest,
} from "./node/http-request.ts";
export {
  monitorApp,
  serveMonitor,
  /** @deprecated Internal to Naru, and exported by mistake. */
  serverProblemsOf,
} from "./node/monitor-server.ts";
export type { MonitorServer, ServerExtension } from "./node/monitor-server.ts";
export type { ServerOptions } from "./server-options.ts";
