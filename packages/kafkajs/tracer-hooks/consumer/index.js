// Sentry instruments `run` in this file, and wraps the handlers in its argument.
const run = (config, start) => start(config);

module.exports = (consumer) => {
  const start = consumer.run;
  consumer.run = (config) => run(config, start);
  return consumer;
};
