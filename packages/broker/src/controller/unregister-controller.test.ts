import assert from "node:assert/strict";
import { test } from "node:test";
import { errorByCode, ONE_UUID } from "@naru/protocol";
import { recordsOf } from "../metadata/image-records.ts";
import { draftRecord } from "../metadata/metadata-record.ts";
import { ControllerRig } from "./controller.fixture.ts";
import { unregisterController } from "./unregister-controller.ts";

test("from metadata.version 33, an unregistered controller is absent from snapshots", () => {
  const rig = new ControllerRig();
  const registration = {
    incarnationId: ONE_UUID,
    zkMigrationReady: false,
    endPoints: [],
    features: [],
  };
  rig.append(
    [1, 2, 3].map((controllerId) =>
      draftRecord("RegisterControllerRecord", 0, { ...registration, controllerId }),
    ),
  );
  const unregister = (controllerId: number) =>
    errorByCode(rig.run((view) => unregisterController(view, { controllerId })).errorCode);
  const upgrade = (featureLevel: number) =>
    rig.append([draftRecord("FeatureLevelRecord", 0, { name: "metadata.version", featureLevel })]);

  upgrade(32);
  assert.equal(unregister(2), "UNSUPPORTED_VERSION");
  upgrade(33);
  assert.equal(unregister(rig.config.nodeId), "INVALID_REQUEST");
  assert.equal(unregister(2), "NONE");
  assert.equal(unregister(2), "CONTROLLER_ID_NOT_REGISTERED");
  const registered = [...recordsOf(rig.image)].flatMap(({ type, record }) =>
    type === "RegisterControllerRecord" ? [record.controllerId] : [],
  );
  assert.deepEqual(registered, [1, 3]);
});
