export * from "@naru/monitor/server";
