export * from "@naru/streams";
