export * from "@naru/console";
