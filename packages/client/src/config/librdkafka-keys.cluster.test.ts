// Checks the table of keys in docs/guides/from-node-rdkafka.md against `fromProperties`.
import assert from "node:assert/strict";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { after, test } from "node:test";
import { rootCertificates } from "node:tls";
import { camelCase } from "@naru/config";
import { silentLogger, type TlsOptions } from "@naru/runtime";
import { commonConfigs } from "../options/common-configs.ts";
import { consumerConfigs } from "../options/consumer-configs.ts";
import { producerConfigs } from "../options/producer-configs.ts";
import { fromProperties } from "./from-properties.ts";

const guide = new URL("../../../../docs/guides/from-node-rdkafka.md", import.meta.url);
const ROW = /^\| (.*) \| (.*) \| (Converted|Ignored) \|$/gm;
const rows = [...fs.readFileSync(guide, "utf8").matchAll(ROW)];

const configKeys = Object.keys({ ...commonConfigs, ...producerConfigs, ...consumerConfigs });
const optionNames = new Set(["ssl", "sasl", ...configKeys.map(camelCase)]);
const login = "security.protocol=sasl_ssl\nsasl.mechanisms=PLAIN\nsasl.username=a\nsasl.password=b";
const directory = fs.mkdtempDisposableSync(`${tmpdir()}/naru-ca-`);
const caPath = `${directory.path}/ca.pem`.replaceAll("\\", "/");
fs.writeFileSync(caPath, rootCertificates[0]!);
after(() => directory.remove());

const values: Readonly<Record<string, string>> = {
  "bootstrap.servers": "broker:9093",
  "metadata.broker.list": "broker:9093",
  "security.protocol": "ssl",
  "ssl.ca.location": `${caPath}\nsecurity.protocol=ssl`,
  "sasl.mechanisms": `PLAIN\n${login}`,
  "sasl.username": `a\n${login}`,
  "sasl.password": `b\n${login}`,
  "auto.offset.reset": "earliest",
  "enable.auto.commit": "false",
  "partition.assignment.strategy": "range,roundrobin",
};

function codeSpansOf(cell: string): string[] {
  return Array.from(cell.matchAll(/`(.+?)`/g), ([, text]) => text!);
}

function convert(text: string): { json: string; warnings: string } {
  let warnings = "";
  const logger = { ...silentLogger, warn: (message: string) => void (warnings += message) };
  const json = JSON.stringify({ ...fromProperties(text, { logger }), logger: undefined });
  return { json, warnings };
}

test("the guide has a table of keys", () => assert.ok(rows.length > 10));

for (const [, keyCell, optionCell, outcome] of rows) {
  const options = codeSpansOf(optionCell!).map((name) => name.split(".")[0]!);

  for (const key of codeSpansOf(keyCell!)) {
    test(`librdkafka's ${key} is ${outcome!.toLowerCase()}`, () => {
      const line = `${key}=${values[key] ?? "1"}`;
      for (const name of options) assert.ok(optionNames.has(name), name);

      const { json, warnings } = convert(line);
      if (outcome === "Converted") {
        assert.equal(warnings, "");
        assert.match(json, new RegExp(`"${options[0]}":`));
      } else {
        assert.match(warnings, new RegExp(`${key} .* ignored`));
        assert.equal(json, convert("").json);
      }
    });
  }
}

test("ssl.ca.location names the trusted CAs, and probe selects the default ones", () => {
  const caOf = (location: string): unknown =>
    (fromProperties(`security.protocol=ssl\nssl.ca.location=${location}`).ssl as TlsOptions).ca;

  assert.equal(
    String(caOf(caPath)).replaceAll("\n", ""),
    rootCertificates[0]!.replaceAll("\n", ""),
  );
  assert.equal(caOf("probe"), undefined);
  assert.throws(() => caOf(`${caPath}.absent`), /line 2: .*ca\.pem\.absent/);
});
