# Users cannot patch the packages that Naru bundles, so their fixes need a release of Naru.
# Enable "Dependabot security updates" in the repository's settings too. They cover transitive
# dependencies, and do not wait for the schedule or the cooldown.
#
# conformance/programs, examples/nestjs-kafkajs and the Maven files are deliberately absent. They
# pin the versions that the tests run against, including old ones.
version: 2
updates:
  - package-ecosystem: npm
    directory: /
    schedule:
      interval: weekly
    cooldown:
      default-days: 7
    # Moves exact pins, and keeps the ranges of peer dependencies that allow the new version.
    versioning-strategy: increase-if-necessary
    # A dependency joins the first group that matches. Other major updates are not grouped.
    groups:
      nestjs:
        patterns: ["@nestjs/*"]
      opentelemetry:
        patterns: ["@opentelemetry/*"]
      # New lint and format rules need changes to the code, which must not delay other updates.
      checks:
        patterns: [oxfmt, "oxlint*", knip, typescript, "@microsoft/api-extractor"]
      minor-and-patch:
        patterns: ["*"]
        update-types: [minor, patch]
    ignore:
      # The repository's own workspaces.
      - dependency-name: naru
      - dependency-name: "@naru/*"
      # The drop-in implements this exact version, and is compared with it.
      - dependency-name: kafkajs
      # Node's major version changes manually, together with the Dockerfile and the workflows.
      - dependency-name: "@types/node"
        update-types: ["version-update:semver-major"]

  - package-ecosystem: npm
    directories: [/tools/site/generator, /tools/mutate/stryker]
    schedule:
      interval: monthly
    cooldown:
      default-days: 7
    versioning-strategy: increase
    groups:
      tools:
        patterns: ["*"]
    ignore:
      # TypeDoc and VitePress determine the major versions of TypeScript and Vite.
      - dependency-name: "*"
        update-types: ["version-update:semver-major"]

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    cooldown:
      default-days: 7
    groups:
      actions:
        patterns: ["*"]

  # The tags of Node name only a major version, so each build already gets the latest patch.
  - package-ecosystem: docker
    directory: /
    schedule:
      interval: monthly
    ignore:
      - dependency-name: node
        update-types: ["version-update:semver-major"]
