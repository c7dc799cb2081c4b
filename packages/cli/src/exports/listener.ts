export * from "@naru/listener";
