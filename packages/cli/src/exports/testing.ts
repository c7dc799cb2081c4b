export * from "@naru/testing";
