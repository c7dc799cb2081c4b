import assert from "node:assert/strict";
import * as fs from "node:fs";
import * as path from "node:path";
import { nodeVersions, npmProgram } from "../packaging/node-versions.ts";
import type { Suite } from "../runner/suite.ts";
import { aptInstall, debianHost, debianRoot } from "./debian.ts";
import { copyCheckout, execute, runSmokeTest, STEP_LIMIT_MS } from "./smoke-project.ts";

const CERTIFICATES = "/etc/ssl/certs/ca-certificates.crt";
/** buildah ignores ENTRYPOINT and HEALTHCHECK, so this script runs their commands. */
const SESSION = `
  /opt/naru/entrypoint.sh start >&2 &
  until /opt/naru/entrypoint.sh health >&2; do kill -0 $!; done
  echo "user $(id -u)" | kafka-console-producer --bootstrap-server localhost:9092 --topic users >&2
  naru consume users --from-beginning --exit-at-end
  kill $!
  wait $!`;

export const image: Suite = {
  name: "image",
  about: "the Dockerfile, built by buildah on a local substitute for the node:26 images",
  targets: ["naru"],
  needs: [debianHost, nodeVersions],
  limitMs: 2 * STEP_LIMIT_MS,
  checkLimitMs: STEP_LIMIT_MS,
  async run({ directory, check }) {
    await aptInstall("buildah", "iproute2");
    const storage = [
      `--root=${directory}/images`,
      `--runroot=${directory}/run`,
      "--storage-driver=vfs",
    ];
    const buildah = ["buildah", ...storage];
    await createBaseImages(buildah);

    await check("the image builds", async () => {
      await copyCheckout(`${directory}/context`);
      const flags = ["--isolation=chroot", "--pull=never", "--format=docker", "--tag=naru"];
      await execute([...buildah, "build", ...flags, `${directory}/context`]);
      await execute([...buildah, "from", "--pull=never", "--name=broker", "naru"]);
    });

    const isolated = ["unshare", "--net", "sh", "-c", 'ip link set lo up && exec "$@"', "sh"];
    const run = [...isolated, ...buildah, "run", "--isolation=chroot"];
    await check("the broker becomes healthy, stops cleanly and reopens its volume", async () => {
      await execute(["install", "--directory", "--owner=1000", `${directory}/volume`]);
      const volume = `--volume=${directory}/volume:/var/lib/kafka/data`;
      for (const count of [1, 2]) {
        const records = await execute([...run, volume, "broker", "sh", "-ec", SESSION]);
        assert.equal(records, "user 1000\n".repeat(count));
      }
    });
    await check("the smoke test", async () => {
      const root = (await execute([...buildah, "mount", "broker"])).trim();
      await runSmokeTest(`${root}/opt/naru`, [...run, "--workingdir=/opt/naru", "broker", "node"]);
    });
  },
};

/** Creates the Dockerfile's base images from Debian, Node and npm, so that it needs no registry. */
async function createBaseImages(buildah: readonly string[]): Promise<void> {
  await execute([...buildah, "from", "--name=base", "scratch"]);
  const root = (await execute([...buildah, "mount", "base"])).trim();
  await execute(["cp", "-a", `${await debianRoot("libatomic1")}/.`, root]);
  await execute(["chroot", root, "useradd", "--create-home", "--uid=1000", "node"]);

  fs.cpSync(process.execPath, `${root}/usr/local/bin/node`);
  fs.cpSync(path.join(npmProgram(11), "../.."), `${root}/usr/local/lib/npm`, { recursive: true });
  fs.symlinkSync("../lib/npm/bin/npm-cli.js", `${root}/usr/local/bin/npm`);
  // npm in the build must trust the same registry as this machine.
  fs.cpSync(CERTIFICATES, root + CERTIFICATES);

  const env = ["PATH=/usr/local/bin:/usr/sbin:/usr/bin", `NODE_EXTRA_CA_CERTS=${CERTIFICATES}`];
  await execute([...buildah, "config", ...env.map((each) => `--env=${each}`), "base"]);
  const name = "docker.io/library/node:26";
  await execute([...buildah, "commit", "--rm", "--format=docker", "base", name]);
  await execute([...buildah, "tag", name, `${name}-slim`]);
}
