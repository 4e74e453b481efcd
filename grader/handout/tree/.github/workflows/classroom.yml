# Runs the public checks on each push. Staff compute the official score.
name: Autograding Tests
on:
  push:
    branches: ['**']
  repository_dispatch:
  workflow_dispatch:
    inputs:
      labs:
        description: Labs to check even if they haven't changed, such as 1,2 or all
        type: string
        default: ''
permissions:
  contents: read
concurrency:
  group: labs-${{ github.ref }}
  cancel-in-progress: true
jobs:
  run-autograding-tests:
    # To save Actions minutes, staff can set the variable LAB_FEEDBACK to default-branch or manual.
    # Classroom 50 needs manual, because a job's condition can't see its files.
    if: >-
      github.event_name != 'push' ||
      (vars.LAB_FEEDBACK != 'manual' &&
      (vars.LAB_FEEDBACK != 'default-branch' || github.ref_name == github.event.repository.default_branch))
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - name: Report a duplicate job
        if: github.event_name == 'push' && hashFiles('.github/workflows/autograde.yaml') != ''
        run: echo '::notice title=For staff::Classroom 50 runs these checks too. To drop this job, set the Actions variable LAB_FEEDBACK to manual in the organization.'
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - name: Install
        run: npm ci
      - name: Restore the last results
        # A rerun checks everything again.
        if: github.run_attempt == 1
        uses: actions/cache/restore@v5
        with:
          path: .lab/pushes
          key: results-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: results-
      - name: Check
        id: check
        env:
          LABS: ${{ inputs.labs }}
        run: npm run --silent feedback -- --lab "$LABS"
      - name: Save the results for the next push
        if: ${{ !cancelled() && steps.check.outputs.labs != '' }}
        uses: actions/cache/save@v5
        with:
          path: .lab/pushes
          key: results-${{ github.run_id }}-${{ github.run_attempt }}
      - name: Keep results and counterexamples
        if: ${{ !cancelled() && steps.check.outputs.labs != '' }}
        # The upload fails when the organization's storage is full.
        continue-on-error: true
        uses: actions/upload-artifact@v6
        with:
          name: labs-${{ github.run_attempt }}
          path: |
            .lab
            !.lab/pushes
          include-hidden-files: true
          if-no-files-found: ignore
          retention-days: 3
