export * from "@naru/nestjs";
