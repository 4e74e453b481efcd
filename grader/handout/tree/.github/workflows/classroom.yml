# Runs the public checks on each push. Staff compute the official score.
# GitHub Classroom reads a score only from a workflow and a job with these names.
name: Autograding Tests
on:
  push:
    branches: ['**']
  repository_dispatch:
  workflow_dispatch:
    inputs:
      labs:
        description: Numbers of labs, such as 1,2, or all; what changed where it is empty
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
      # Classroom 50 checks each push in its own workflow, if its autograder is turned on.
      - uses: actions/setup-node@v7
        id: node
        if: github.event_name != 'push' || hashFiles('.github/workflows/autograde.yaml') == ''
        with:
          node-version: 26
          cache: npm
      - name: Install
        if: steps.node.outcome == 'success'
        run: npm ci
      - name: Check
        id: check
        if: steps.node.outcome == 'success'
        env:
          LABS: ${{ inputs.labs }}
        run: npm run --silent feedback -- --lab "$LABS" --total
      - name: Keep results and counterexamples
        if: ${{ !cancelled() && steps.check.outputs.labs != '' }}
        # The upload fails when the organization's storage is full.
        continue-on-error: true
        uses: actions/upload-artifact@v6
        with:
          name: labs-${{ github.run_attempt }}
          path: .lab
          include-hidden-files: true
          if-no-files-found: ignore
          retention-days: 3
