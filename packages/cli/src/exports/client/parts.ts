export * from "@naru/client/parts";
