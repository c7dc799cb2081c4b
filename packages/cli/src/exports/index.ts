export * from "@naru/client";
export * from "@naru/listener";
