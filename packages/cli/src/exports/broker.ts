export * from "@naru/broker";
