export * from "@naru/streams/tools";
