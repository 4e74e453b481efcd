# The tests of this repository.
name: CI
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
jobs:
  quick:
    name: Quick tests, Node ${{ matrix.node }}
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        node: [20, 24, 26]
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      - name: Allow jails
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - name: Test
        env:
          LAB_NO_SKIPS: '1'
        run: |
          npm ci
          npm run setup
          npm test
  guard:
    name: The guard, shard ${{ matrix.shard }}
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        shard: [1/21, 2/21, 3/21, 4/21, 5/21, 6/21, 7/21, 8/21, 9/21, 10/21, 11/21,
          12/21, 13/21, 14/21, 15/21, 16/21, 17/21, 18/21, 19/21, 20/21, 21/21]
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - name: Allow jails
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - name: Test
        env:
          LAB_NO_SKIPS: '1'
          SHARD: ${{ matrix.shard }}
        run: |
          npm ci
          npm run test:guard -- --shard="$SHARD"
  audits:
    name: Complete audits, ${{ matrix.lab || 'the tool' }}
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        lab: ['', lab1, lab2, lab3, lab4, lab5, lab6, lab7]
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - name: Allow jails
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - name: Test
        env:
          LAB_NO_SKIPS: '1'
          LAB: ${{ matrix.lab }}
        run: |
          npm ci
          npm run test:full -- --project='audit*' "${LAB:---without-labs}"
  students:
    name: Students' commands, ${{ matrix.os }}, Node ${{ matrix.node }}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
        node: [20, 26]
    # One command per step: PowerShell, the shell on Windows, reports only the last exit code.
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      - name: Install
        run: npm ci
      - name: Check a lab as documented
        run: npm run lab2 -- --check --solution
      - name: Measure a cluster
        run: npm run lab5 "--" --cluster --load --solution
      - name: Use an assignment repository
        run: npm exec "--" vitest run students-path
  container:
    name: The course's container, on Docker
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - name: Allow jails
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - name: Create a course
        # Docker Desktop maps the owner of shared files to the container's user. Docker on Linux doesn't.
        run: |
          npm ci
          npx ds-labs init "$RUNNER_TEMP/teaching/my-course" --staff .
          sudo chown -R 1000:1000 "$RUNNER_TEMP/teaching"
      - name: Grade with docker compose
        working-directory: ${{ runner.temp }}/teaching/my-course
        run: sudo bash "$GITHUB_WORKSPACE/.ci/container" 2 3
  bench:
    name: Benchmarks, as a report
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    continue-on-error: true
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - name: Install
        run: npm ci
      - name: Measure
        run: |
          for what in sim explore linearizability; do
            {
              echo "### $what"
              echo '```text'
              npm run --silent bench -- "$what" || echo "ended with $?"
              echo '```'
            } >> "$GITHUB_STEP_SUMMARY"
          done
