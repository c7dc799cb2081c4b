import * as core from "@nestjs/core";

/**
 * Throws if NestJS is too old to run listeners. `naru` accepts any version as a peer dependency, so
 * that it installs in every project. This checks an export, because a bundle has no package.json.
 */
export function checkNestVersion(): void {
  if ("ExternalContextCreator" in core) return;

  throw new Error(
    "Naru's NestJS module supports NestJS 10, 11 and 12, but an older version is installed. " +
      "Upgrade @nestjs/common and @nestjs/core, or use naru/listener, which does not need NestJS.",
  );
}
