// Preloaded with --import: resolves `kafkajs` to `@naru/kafkajs`, as an npm alias does.
import { registerHooks } from "node:module";

registerHooks({
  resolve: (specifier, context, next) =>
    next(specifier === "kafkajs" ? "@naru/kafkajs" : specifier, context),
});
