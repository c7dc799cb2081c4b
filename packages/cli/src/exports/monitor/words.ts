export * from "@naru/monitor/words";
