export * from "@naru/client";
