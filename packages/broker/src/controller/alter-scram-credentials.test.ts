import assert from "node:assert/strict";
import { test } from "node:test";
import { errorByCode } from "@naru/protocol";

import { recordsOf } from "../metadata/image-records.ts";
import { alterScramCredentials } from "./alter-scram-credentials.ts";
import { ControllerRig } from "./controller.fixture.ts";

/** The example from RFC 7677: user "user", password "pencil". */
const pencil = {
  name: "user",
  mechanism: 1,
  iterations: 4096,
  salt: Buffer.from("W22ZaJ0SNY7soEsUEjb6gQ==", "base64"),
  saltedPassword: Buffer.from(
    "c4a49510323ab4f952cac1fa99441939e78ea74d6be81ddf7096e87513dc615d",
    "hex",
  ),
};

const base64 = (bytes: Uint8Array): string => Buffer.from(bytes).toString("base64");

test("a credential stores the SCRAM stored key and server key, not the password", () => {
  const rig = new ControllerRig();
  rig.run((view) => alterScramCredentials(view, { deletions: [], upsertions: [pencil] }));
  const [kept] = rig.image.scramCredentials.of("user");
  assert.equal(base64(kept!.storedKey), "WG5d8oPm3OtcPnkdi4Uo7BkeZkBFzpcXkuLmtbsT4qY=");
  assert.equal(base64(kept!.serverKey), "wfPLwcE6nTWhTAmQ7tl2KeoiWGPlZqQxSrmfPwDl2dU=");
  const types = [...recordsOf(rig.image)].map(({ type }) => type);
  assert.ok(types.includes("UserScramCredentialRecord"), "snapshots include the credential");
});

test("a rejected user does not affect the others, and a user listed twice is rejected", () => {
  const rig = new ControllerRig();
  const bob = { ...pencil, name: "bob" };
  rig.run((view) => alterScramCredentials(view, { deletions: [], upsertions: [pencil, bob] }));
  const { results } = rig.run((view) =>
    alterScramCredentials(view, {
      deletions: [{ name: "bob", mechanism: 1 }],
      upsertions: [{ ...pencil, iterations: 1 }, bob, { ...pencil, name: "cat", mechanism: 2 }],
    }),
  );
  assert.deepEqual(
    results.map(({ user, errorCode }) => `${user} ${errorByCode(errorCode)}`),
    ["bob DUPLICATE_RESOURCE", "user UNACCEPTABLE_CREDENTIAL", "cat NONE"],
  );
  assert.deepEqual([...rig.image.scramCredentials.users()], ["bob", "cat", "user"]);
});
