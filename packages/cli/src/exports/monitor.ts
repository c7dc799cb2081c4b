export * from "@naru/monitor";
