# Runs each shard of .ci/run as a job. The release workflow calls this one for a tag.
name: ci

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "23 2 * * *"
  workflow_call:

permissions:
  contents: read

jobs:
  shard:
    strategy:
      fail-fast: false
      matrix:
        shard:
          - check
          - test
          - slow
          - simulate
          - report-card
          - packaging
          - distribution
          - cluster
          - clients
          - broker
          - applications
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ github.event_name == 'schedule' && 330 || 45 }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          # The compatibility tests read earlier releases from the history.
          fetch-depth: 0
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          package-manager-cache: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-python@v6
        with:
          python-version: "3.15"
      - uses: actions/setup-go@v6
        with:
          go-version-file: conformance/programs/group-members/franz-go/go.mod
          cache: false
      - name: Keep apt from starting servers, because Alertmanager uses Kafka's ports
        run: |
          printf '#!/bin/sh\nexit 101\n' | sudo tee /usr/sbin/policy-rc.d
          sudo chmod +x /usr/sbin/policy-rc.d
      - run: .ci/run ${{ matrix.shard }}
        if: github.event_name != 'schedule'
      - run: .ci/run --all ${{ matrix.shard }}
        if: github.event_name == 'schedule'
        # Sweeps count up from the seed, so the seeds of two runs are 1,000 apart.
        env:
          NARU_CONFORMANCE_SEED: ${{ github.run_number }}000
          NARU_PROPERTY_SEED: ${{ github.run_number }}000
