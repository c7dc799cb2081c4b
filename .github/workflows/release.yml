# Publishes the packages, the images and the documentation. See "Releasing" in CONTRIBUTING.md.
# Nothing is published until everything has been built and tested. A failed job can be rerun.
name: release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

concurrency: release

jobs:
  ci:
    uses: ./.github/workflows/ci.yml

  build:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    permissions:
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          package-manager-cache: false
      - id: pages
        uses: actions/configure-pages@v6
      # Publishing also waits for the ci job, which installs the tools that the suites need.
      - run: npm run release -- --skip-ci --tag "$GITHUB_REF_NAME" --repository "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
      - run: npm run docs -- --base "$BASE_PATH/"
        env:
          BASE_PATH: ${{ steps.pages.outputs.base_path }}
      - run: npm run image
      - uses: actions/upload-artifact@v7
        with:
          name: packed
          path: packed
      - uses: actions/upload-pages-artifact@v5
        with:
          path: site

  # This job holds the publishing credentials, so it installs no dependency.
  npm:
    needs: [ci, build]
    runs-on: ubuntu-latest
    timeout-minutes: 20
    environment: npm
    permissions:
      contents: read
      id-token: write
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          package-manager-cache: false
      - uses: actions/download-artifact@v8
        with:
          name: packed
          path: packed
      # Trusted publishing needs no token, but can only be configured for an existing package.
      - run: |
          registry=$(npm config get registry)
          if [ -n "$NPM_TOKEN" ]; then npm config set "${registry#https:}:_authToken" "$NPM_TOKEN"; fi
          node tools/publishing/publish.ts packed --registry "$registry" --provenance
        env:
          NPM_TOKEN: ${{ secrets.NPM_TOKEN }}

  image:
    needs: npm
    runs-on: ubuntu-latest
    timeout-minutes: 90
    permissions:
      contents: read
      packages: write
    strategy:
      matrix:
        include:
          - { target: broker, suffix: "" }
          - { target: combined, suffix: -combined }
    steps:
      - uses: docker/setup-qemu-action@v4
      - uses: docker/setup-buildx-action@v4
      - uses: docker/login-action@v4
        with:
          registry: ghcr.io
          username: ${{ github.actor }}
          password: ${{ github.token }}
      - id: metadata
        uses: docker/metadata-action@v6
        with:
          images: ghcr.io/${{ github.repository }}
          tags: type=semver,pattern={{version}}
          flavor: suffix=${{ matrix.suffix }},onlatest=true
      - uses: docker/build-push-action@v7
        with:
          target: ${{ matrix.target }}
          platforms: linux/amd64,linux/arm64
          push: true
          provenance: mode=max
          tags: ${{ steps.metadata.outputs.tags }}
          labels: ${{ steps.metadata.outputs.labels }}

  docs:
    needs: npm
    runs-on: ubuntu-latest
    timeout-minutes: 20
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    permissions:
      pages: write
      id-token: write
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
