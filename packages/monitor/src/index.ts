export type {
  AlertState,
  AlertStatus,
  Cause,
  GroupLag,
  GroupLimitWarning,
  GroupSummary,
  Health,
  HistoryPoint,
  IsolatedKeys,
  LagFigures,
  LagHistory,
  Member,
  MonitorStatus,
  Notice,
  OutageHealth,
  PartitionLag,
  Suspect,
  TopicLag,
} from "./findings.ts";
export type { HistoryQuery } from "./history.ts";
export type { LagView, Sight } from "./lag-view.ts";
export type { MonitorOptions } from "./monitor-options.ts";
export type { Monitor } from "./monitor.ts";
export { startMonitor } from "./node/start-monitor.ts";
export type { ServerOptions } from "./server-options.ts";
