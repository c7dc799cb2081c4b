import bench from "../../../package.json" with { type: "json" };

/** The names and versions of the JavaScript clients that Naru's is compared with. */
export const peerClientVersions = (["kafkajs", "kafka-ts", "@platformatic/kafka"] as const)
  .map((name) => `${name} ${bench.dependencies[name]}`)
  .join(", ");
