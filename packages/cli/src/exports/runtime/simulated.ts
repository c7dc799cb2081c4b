export * from "@naru/runtime/simulated";
