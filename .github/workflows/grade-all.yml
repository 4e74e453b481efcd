# Grades what `deadline` would, in shards on machines of their own. Collect, and push the private folder first.
# Logs name no student.
# The secret LABS_PRIVATE_TOKEN is a token that may read the contents of private-repository.
name: Grade all
on:
  workflow_dispatch:
    inputs:
      labs:
        description: 'Which labs: lab3,lab4'
        required: true
      shards:
        description: How many machines
        default: '4'
      private-repository:
        description: The repository with the private folder, pushed after collecting
        required: true
permissions:
  contents: read
concurrency:
  group: grade-all
jobs:
  plan:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      shards: ${{ steps.plan.outputs.shards }}
    steps:
      - name: Require a private repository
        env:
          # `private` is also true for an internal repository, which the whole enterprise can read.
          VISIBILITY: ${{ github.event.repository.visibility }}
        run: |
          [ "$VISIBILITY" = private ] || { echo '::error::The artifacts have the results of students, and this repository is not private. Make it private in its settings.'; exit 1; }
      - id: plan
        env:
          SHARDS: ${{ inputs.shards }}
        run: |
          case "$SHARDS" in
            [1-9] | 1[0-9] | 20) echo "shards=$(jq -cn '[range(1; ($n | tonumber) + 1)]' --arg n "$SHARDS")" >> "$GITHUB_OUTPUT" ;;
            *) echo "::error::shards is a number from 1 to 20"; exit 1 ;;
          esac
  grade:
    needs: plan
    runs-on: ubuntu-24.04
    timeout-minutes: 350
    strategy:
      fail-fast: false
      matrix:
        shard: ${{ fromJSON(needs.plan.outputs.shards) }}
    env:
      LABS: ${{ inputs.labs }}
      SHARD: ${{ matrix.shard }}/${{ inputs.shards }}
      LABS_PRIVATE: ${{ github.workspace }}/private
    steps:
      - uses: actions/checkout@v7
        with:
          path: staff
          persist-credentials: false
      - uses: actions/checkout@v7
        with:
          repository: ${{ inputs.private-repository }}
          token: ${{ secrets.LABS_PRIVATE_TOKEN }}
          path: private
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
          cache-dependency-path: staff/package-lock.json
      # The jail needs user namespaces, which this image forbids by default.
      - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: npm ci && npm run setup
        working-directory: staff
      - run: npm run grade -- doctor
        working-directory: staff
      # 1 says that somebody has to look at some results, which is no reason to throw the others away.
      # Errors can name students, so they go to the artifact. Only missing seeds are also in the log.
      - run: |
          mkdir -p ../results
          npm run --silent grade -- batch --lab "$LABS" --shard "$SHARD" --pseudonyms --out ../results 2> ../results/errors.log || [ $? -eq 1 ] ||
            { grep -o 'seeds.json has no secret seeds.*' ../results/errors.log || true
              echo '::error::Grading failed. See errors.log in the artifact of this shard.'; exit 1; }
        working-directory: staff
      - uses: actions/upload-artifact@v6
        if: always()
        with:
          name: results-${{ matrix.shard }}
          path: results
          retention-days: 7
          if-no-files-found: ignore
  merge:
    needs: grade
    if: ${{ !cancelled() }}
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
        with:
          path: staff
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
          cache-dependency-path: staff/package-lock.json
      - run: npm ci
        working-directory: staff
      - uses: actions/download-artifact@v7
        with:
          pattern: results-*
          path: shards
      - run: |
          mkdir -p ../results
          # A single artifact is unpacked without a folder of its own.
          set -- ../shards/results-*
          [ -d "$1" ] || set -- ../shards
          npm run --silent grade -- merge "$@" --out ../results 2> ../results/errors.log ||
            { echo '::error::The results were not merged. The reason may name students, so it is in errors.log of the artifact "results".'; exit 1; }
        working-directory: staff
      - uses: actions/upload-artifact@v6
        if: always()
        with:
          name: results
          path: results
          retention-days: 30
