export * from "@naru/lab";
