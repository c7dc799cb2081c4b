export * from "@naru/schema-registry";
