export * from "@naru/client/config";
