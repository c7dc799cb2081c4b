export * from "@naru/broker/tools";
