import type { SeededRandom } from "@naru/harness/seeded-random";
import { distinguishedName } from "../../../packages/broker/src/security/distinguished-name.ts";
import { principalMapping } from "../../../packages/broker/src/security/principal-mapping.ts";
import type { Step } from "../../../packages/broker/test/security/random-acls.ts";

/** OIDs of CN (twice), OU, O, C, L, ST, STREET, serial number, DC, UID and email address. */
const oids = [
  "550403",
  "550403",
  "55040b",
  "55040a",
  "550406",
  "550407",
  "550408",
  "550409",
  "550405",
  "0992268993f22c640119",
  "0992268993f22c640101",
  "2a864886f70d010901",
];
const characters = Array.from('aaBB1  ,=+<>#;"\\/@.$é나\0');
const rules = [
  "RULE:^CN=(.*?),OU=(.*)$/$1@$2/L",
  "RULE:^.*[Cc][Nn]=([a-zA-Z0-9.]*).*$/$1/U",
  "RULE:.*CN=([^,]+).*/$1$7/",
  "RULE:.*O=(.)(x)?.*/$12$2\\/\\$/",
  "RULE:.*\\/(.*)/$0/",
  "RULE:(.*)/<$1>/",
  "RULE:(?<first>.).*?/${first}-/",
  "DEFAULT",
];

/**
 * Generates a random distinguished name, and maps it with the default rule and with random rules.
 */
export function nameSteps(random: SeededRandom): Step[] {
  const attribute = (): Buffer => {
    const text = Array.from({ length: random.between(1, 7) }, () => random.pick(characters)).join(
      "",
    );
    // Use UTF8String, or for ASCII text also PrintableString, IA5String or OCTET STRING.
    const tag = /^[ -~]*$/.test(text) ? random.pick([0x0c, 0x13, 0x16, 0x04]) : 0x0c;
    return der(0x30, [
      der(0x06, [Buffer.from(random.pick(oids), "hex")]),
      der(tag, [Buffer.from(text)]),
    ]);
  };
  const parts = Array.from({ length: random.between(1, 6) }, () =>
    der(0x31, Array.from({ length: random.chance(0.1) ? 2 : 1 }, attribute)),
  );
  const name = der(0x30, parts);
  return ["DEFAULT", random.sample(rules, 2).join(", ")].map((text) => ({
    fields: ["name", name.toString("hex"), text],
    actual: principalMapping(text)(distinguishedName(name)) ?? "no rule",
  }));
}

function der(tag: number, parts: readonly Buffer[]): Buffer {
  const { length } = Buffer.concat(parts);
  const longFormLength = length < 0x100 ? [0x81, length] : [0x82, length >> 8, length & 0xff];
  return Buffer.concat([Buffer.of(tag, ...(length < 0x80 ? [length] : longFormLength)), ...parts]);
}
