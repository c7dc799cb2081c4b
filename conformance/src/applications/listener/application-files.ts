type Variables = Readonly<Record<string, string>>;

/** The configuration of one Spring Boot application. */
export interface Application {
  readonly name: string;
  /** Contents by path. The first is the main file. */
  readonly files: Readonly<Record<string, string>>;
  readonly env?: Variables;
  /** Whether Spring Boot rejects this configuration. */
  readonly isInvalid?: boolean;
}

const profiles = `
spring.kafka: { bootstrap-servers: "a:1", client-id: all }
---
spring:
  config.activate.on-profile: prod & !eu
  kafka.client-id: prod
---
spring:
  config.activate.on-profile: eu | us
  kafka.client-id: west
`;

const samples = [
  {
    name: "tutorial",
    yaml: `
spring:
  kafka:
    bootstrap-servers: \${KAFKA_SERVERS:localhost:9092}
    producer:
      key-serializer: org.apache.kafka.common.serialization.StringSerializer
      value-serializer: org.apache.kafka.common.serialization.StringSerializer
      properties:
        partitioner.class: org.apache.kafka.clients.producer.RoundRobinPartitioner
`,
  },
  {
    name: "relaxed-names",
    yaml: `
spring.kafka:
  bootstrapServers: [ "a:1", "b:2" ]
  producer: { batchSize: 32KB, buffer_memory: 64MB, acks: 1, retries: 3 }
  consumer:
    auto-commit-interval: 2s
    max-poll-interval: PT10M
    heartbeat-interval: 1_000
    isolation-level: READ_COMMITTED
    enable-auto-commit: off
    fetch-max-wait: 1m
    fetch-min-size: 5KB
    group-id: billing
`,
  },
  {
    name: "precedence",
    yaml: `
spring:
  kafka:
    bootstrap-servers: a:1
    client-id: 010
    properties:
      request.timeout.ms: 1000
      "[retry.backoff.ms]": 5
      ssl.endpoint.identification.algorithm:
    producer:
      properties: { acks: all, linger: { ms: 7 }, retry.backoff.ms: 6, enable.idempotence: on }
      acks: 0
      compression-type: \${COMPRESSION:\${OTHER:gzip}}
    consumer:
      auto-offset-reset: earliest
      group-id: \${spring.kafka.producer.acks}-x
`,
  },
];

const containerEnv = {
  KAFKA_SERVERS: "c:3",
  SPRING_KAFKA_CLIENT_ID: "me",
  SPRING_KAFKA_PRODUCER_BATCHSIZE: "5",
  SPRING_KAFKA_CONSUMER_GROUP_ID: "g",
  SPRING_KAFKA_PRODUCER_PROPERTIES_LINGER_MS: "9",
};
const kubernetes = { KUBERNETES_SERVICE_HOST: "h", KUBERNETES_SERVICE_PORT: "1" };

const SERVERS = 'spring.kafka.bootstrap-servers: "a:1"\n';
const clientId = (value: string): string => `spring.kafka.client-id: ${value}\n`;
const active = (names: string): Variables => ({ SPRING_PROFILES_ACTIVE: names });
const activatedWhen = (condition: string): string =>
  `${clientId("base")}---\nspring.config.activate.${condition}\n${clientId("conditional")}`;
const invalid = (application: Application): Application => ({ ...application, isInvalid: true });

function yaml(name: string, text: string, env: Variables = {}, extraFiles = {}): Application {
  const first = text.includes("bootstrap") ? "" : `${SERVERS}---\n`;
  return { name, files: { "application.yml": first + text, ...extraFiles }, env };
}

function properties(name: string, lines: readonly string[], env: Variables = {}): Application {
  const text = ["spring.kafka.bootstrap-servers=a:1", ...lines].join("\n");
  return { name, files: { "application.properties": text }, env };
}

const activation = [
  yaml("no-profile", profiles),
  yaml("profile", profiles, active("prod")),
  yaml("two-profiles", profiles, active("prod, eu")),
  yaml("relaxed-condition", activatedWhen("onProfile: prod")),
  yaml("list-condition", activatedWhen("on-profile: [a, b]"), active("b")),
  yaml("parentheses", activatedWhen('on-profile: "a & !(b | c)"'), active("a")),
  yaml("parentheses-false", activatedWhen('on-profile: "a & !(b | c)"'), active("a,c")),
  invalid(yaml("mixed-operators", activatedWhen("on-profile: a & b | c"))),
  yaml("empty-condition", activatedWhen("on-profile:")),
  yaml("default-profile", activatedWhen("on-profile: default")),
  yaml("other-default", `spring.profiles.default: dev\n${activatedWhen("on-profile: dev")}`),
  yaml(
    "include-ends-default",
    `spring.profiles.include: x\n${activatedWhen("on-profile: default")}`,
  ),
  yaml("include-adds-up", `spring.profiles.include: x\n${activatedWhen("on-profile: x & y")}`, {
    SPRING_PROFILES_INCLUDE: "y",
  }),
  yaml(
    "active-placeholder",
    `spring.profiles.active: \${STAGE:dev}\n${activatedWhen("on-profile: dev")}`,
  ),
  yaml(
    "active-emptied",
    `spring.profiles.active: dev\n${activatedWhen("on-profile: dev")}`,
    active(""),
  ),
  yaml("active-list", `spring.profiles.active: [a, dev]\n${activatedWhen("on-profile: dev")}`),
  yaml("profile-case", activatedWhen("on-profile: Prod"), active("prod")),
  yaml(
    "group",
    `spring.profiles.group: { a: [b], b: "c, d" }\n${activatedWhen("on-profile: d")}`,
    active("a"),
  ),
  invalid(
    yaml("include-in-profile", `${activatedWhen("on-profile: a")}spring.profiles.include: b`),
  ),
  yaml("laptop", activatedWhen("on-cloud-platform: kubernetes")),
  yaml("kubernetes", activatedWhen("on-cloud-platform: kubernetes"), kubernetes),
  yaml("no-platform", activatedWhen("on-cloud-platform: none")),
  yaml(
    "enforced-platform",
    `spring.main.cloud-platform: heroku\n${activatedWhen("on-cloud-platform: HEROKU")}`,
  ),
  invalid(yaml("unknown-platform", activatedWhen("on-cloud-platform: moon"))),
];

const placeholders = [
  "${A:a{1}b}",
  "${${KEY}:x}",
  "${app.kafka-name:x}",
  "${app.kafkaName:x}",
  "${app.other-name:x}",
  "${app.otherName:x}",
  "${app.list:x}",
  "${app.list[1]}",
  "${my.env-name:x}",
  "${myenv.name:x}",
  "${key:x}",
  "${A:}b",
  "${A:-x}",
  "${A:x:y}",
  "a\\${A}",
  "${random.int[7,8]}${random.long(1)}",
].map((value, index) =>
  yaml(
    `placeholder-${index}`,
    `app: { kafkaName: camel, other-name: kebab, list: [p, q] }\n${clientId(value)}`,
    { KEY: "app.other-name", MY_ENV_NAME: "env" },
  ),
);

const scalars = [
  "y",
  "No",
  "1.10",
  "2.0",
  "1e3",
  "089",
  "0x1F",
  "10:20",
  "1_0",
  "2024-01-02",
  "'010'",
  "заказы",
].map((value, index) => yaml(`scalar-${index}`, clientId(value)));

const namesAndValues = [
  yaml(
    "last-document",
    ["client-id: a", "clientId: b", "client-id: c"]
      .map((line) => `spring.kafka.${line}\n`)
      .join("---\n"),
  ),
  yaml("two-spellings", `${clientId("a")}spring.kafka.clientId: b`),
  yaml(
    "upper-case",
    "Spring: { KAFKA: { Consumer: { GROUP_ID: g, Properties: { fetch.max.bytes: 7 } } } }",
  ),
  yaml(
    "shorter-list",
    'spring.kafka.bootstrap-servers: ["a:1", "b:2"]\n---\nspring.kafka.bootstrapServers: ["c:3"]',
  ),
  yaml("indexed-variables", clientId("a"), {
    SPRING_KAFKA_BOOTSTRAPSERVERS_0: "x:1",
    SPRING_KAFKA_BOOTSTRAPSERVERS_1: "y:2",
  }),
  yaml("dotted-variable", clientId("a"), { "spring.kafka.client-id": "b" }),
  yaml("security-variable", clientId("a"), { SPRING_KAFKA_SECURITY_PROTOCOL: "SSL" }),
  yaml("json-variable", clientId("a"), {
    SPRING_KAFKA_CLIENTID: "b",
    SPRING_APPLICATION_JSON: '{"spring":{"kafka":{"clientId":"c"}}}',
  }),
  yaml("overridden-placeholder", clientId("${NOWHERE}"), { SPRING_KAFKA_CLIENTID: "b" }),
  yaml("emptied", "spring.kafka.producer.retries: 3\n---\nspring.kafka.producer.retries:"),
  yaml(
    "merge",
    "a: &a { client-id: x, consumer.group-id: g }\nspring.kafka: { <<: *a, client-id: z }",
  ),
  yaml(
    "conversion",
    'spring.kafka:\n  producer: { batch-size: 16 KB, retries: "0x10" }\n' +
      '  consumer: { enable-auto-commit: "${A:off}", isolation-level: readCommitted }\n' +
      "  jaas.enabled: false",
  ),
  yaml(
    "streams",
    'spring.kafka.streams: { bootstrap-servers: "s:1", client-id: s, properties.request.timeout.ms: 5 }\n' +
      SERVERS,
  ),
  invalid(yaml("wrong-size", "spring.kafka.producer.batch-size: 1.5MB")),
  invalid(yaml("duplicate-key", clientId("a") + clientId("b"))),
  invalid(yaml("circular", clientId("${spring.kafka.client-id}"))),
  invalid(yaml("list-with-gap", clientId("a"), { SPRING_KAFKA_BOOTSTRAPSERVERS_1: "x:1" })),
];

const documents = [
  "spring.kafka.client-id=base",
  "#---",
  "spring.config.activate.on-profile=prod",
  "spring.kafka.client-id=prod",
];
const propertiesFiles = [
  properties("properties", [
    "spring.kafka.consumer.group-id : a\\",
    "  b",
    "spring.kafka.producer.properties[linger.ms] 5",
  ]),
  properties("properties-documents", documents),
  properties("properties-profile", documents, active("prod")),
  properties("properties-list", [
    "spring.kafka.consumer.bootstrap-servers[0]=x:1",
    "spring.kafka.consumer.bootstrap-servers[1]=y:2",
  ]),
];

const imported = {
  "a.yml": `${clientId("a")}spring.kafka.consumer.group-id: a`,
  "a-prod.yml": clientId("a-prod"),
  "b.properties": "spring.kafka.client-id=b",
  "sub/c.yml": "spring.config.import: d.yml\nspring.profiles.active: prod",
  "sub/d.yml": clientId("d"),
  "sub/application.yml": clientId("sub"),
  "vars.env": "NAME=from-file",
};
const imports = [
  "a.yml",
  "[a.yml, b.properties]",
  "classpath:b.properties, classpath:/a.yml",
  "[a.yml, sub/c.yml]",
  "sub/c.yml",
  "classpath:sub/",
  "optional:none.yml",
  "${FILE:a}.yml",
  "vars.env[.properties]",
].flatMap((location, index) => {
  const text = `spring.config.import: ${location}\n${clientId("${NAME:main}")}`;
  return [
    yaml(`import-${index}`, text, {}, imported),
    yaml(`import-${index}-prod`, text, active("prod"), imported),
  ];
});
const variants = {
  "application-a.yml": clientId("a"),
  "application-b.properties": "spring.kafka.client-id=b",
};
const otherFiles = [
  yaml(
    "import-then-document",
    `spring.config.import: a.yml\n---\n${clientId("later")}`,
    {},
    imported,
  ),
  yaml("import-inactive", `${activatedWhen("on-profile: x")}spring.config.import: none.yml`),
  invalid(yaml("import-missing", "spring.config.import: none.yml")),
  yaml("profile-files", activatedWhen("on-profile: a"), active("b,a"), variants),
  yaml("profile-files-reversed", clientId("main"), active("a,b"), variants),
  yaml("profile-files-included", "spring.profiles.include: b", active("a"), variants),
  yaml(
    "default-profile-file",
    clientId("main"),
    {},
    { "application-default.yml": clientId("default") },
  ),
  invalid(
    yaml("active-in-profile-file", clientId("main"), active("a"), {
      "application-a.yml": "spring.profiles.active: b",
    }),
  ),
];

export const applications: readonly Application[] = [
  ...samples.flatMap((sample) => [
    yaml(sample.name, sample.yaml),
    yaml(`${sample.name}-in-a-container`, sample.yaml, containerEnv),
  ]),
  ...activation,
  ...placeholders,
  ...scalars,
  ...namesAndValues,
  ...propertiesFiles,
  ...imports,
  ...otherFiles,
];
