# Runs .ci/run for every change, and also the whole nightly tier on a schedule. See CONTRIBUTING.md.
name: test

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.event.pull_request.number || github.run_id }}
  cancel-in-progress: true

jobs:
  test:
    name: ${{ matrix.tests }}
    strategy:
      fail-fast: false
      matrix:
        tests: ${{ fromJSON((github.event_name == 'push' || github.event_name == 'pull_request') && '["landing"]' || '["landing", "nightly", "servers"]') }}
    # The tests are privileged, so pull requests never run on a self-hosted runner.
    runs-on: ${{ github.event_name != 'pull_request' && vars.CGROUP_V1_RUNNER || 'ubuntu-24.04' }}
    timeout-minutes: ${{ matrix.tests != 'landing' && 360 || 90 }}
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: ${{ runner.temp }}/bin/micromamba
          init-shell: none
      - name: Leave out the tests that hosted runners cannot run
        if: runner.environment == 'github-hosted'
        run: |
          echo '::warning::test/platforms is not run: it needs a runner with cgroup v1 (CGROUP_V1_RUNNER)'
          echo 'ORDEAL_TEST_WITHOUT=test/platforms' >>"$GITHUB_ENV"
      - name: Leave the servers' contracts to their own job, because a job may take six hours at most
        if: matrix.tests == 'nightly'
        run: echo "ORDEAL_TEST_WITHOUT=${ORDEAL_TEST_WITHOUT:-} test/docker/servers" >>"$GITHUB_ENV"
      - name: Allow user namespaces
        if: runner.environment == 'github-hosted'
        run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      # Not a container job: that would mount the runner's Docker socket, and the tests need an engine that shares
      # their files and their network. The volumes keep the engines' data off the container's overlay file system.
      - name: Test on Debian
        env:
          WORDS: ${{ matrix.tests == 'nightly' && format('nightly all --seed {0}', github.run_number) || matrix.tests == 'servers' && 'nightly test/docker/servers' || '' }}
          ORDEAL_TEST_LATEST: ${{ matrix.tests != 'landing' && '1' || '' }}
        run: |
          docker run --rm --init --privileged --cgroupns=host --env ORDEAL_TEST_WITHOUT --env ORDEAL_TEST_LATEST \
            --volume /var/lib/docker --volume /tmp --volume "$PWD:/source:ro" \
            --volume "$RUNNER_TEMP/bin/micromamba:/usr/local/bin/micromamba:ro" \
            node:26-bookworm sh -c "cp -r /source /ordeal && /ordeal/.ci/run $WORDS"
