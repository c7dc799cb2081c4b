export * from "@naru/schema-registry/serdes";
