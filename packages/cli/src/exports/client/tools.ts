export * from "@naru/client/tools";
