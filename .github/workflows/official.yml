# Grades one commit of a student's repository officially, in the jail. Other repositories can't call it, because whoever
# may push there could read its secrets.
# The secret STUDENT_READ_TOKEN may read the contents of the students' repositories. LAB_SEEDS is the private folder's seeds.json.
name: Official grading
on:
  workflow_dispatch:
    inputs:
      repository: { description: 'The repository, such as course/lab3-group7', type: string, required: true }
      commit: { description: Its commit in full, type: string, required: true }
      labs: { description: 'Labs, such as lab3,lab4', type: string, required: true }
permissions:
  contents: read
jobs:
  grade:
    name: Grade
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - name: Require a private repository
        env:
          # `private` is also true for an internal repository, which the whole enterprise can read.
          VISIBILITY: ${{ github.event.repository.visibility }}
        run: |
          [ "$VISIBILITY" = private ] || { echo '::error::The log and the artifacts are about students, and this repository is not private. Make it private in its settings.'; exit 1; }
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Require the staff repository
        run: |
          [ -d solutions-private ] || { echo '::error::This repository has no solutions-private/. Start the workflow in the course.'; exit 1; }
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - name: Install
        run: npm ci
      - name: Allow jails
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - name: Set up
        run: npm run setup
      - name: Try the jail
        run: npm run grade -- doctor
      - name: Fetch the commit, bare
        env:
          TOKEN: ${{ secrets.STUDENT_READ_TOKEN }}
          REPOSITORY: ${{ inputs.repository }}
          COMMIT: ${{ inputs.commit }}
        run: |
          [[ "$REPOSITORY" =~ ^[A-Za-z0-9_-]+/[A-Za-z0-9._-]+$ ]] || { echo '::error::The repository is owner/name.'; exit 1; }
          [[ "$COMMIT" =~ ^[0-9a-f]{40}$ ]] || { echo '::error::The commit is 40 hexadecimal digits.'; exit 1; }
          work="$RUNNER_TEMP/work.git"
          git init -q --bare --template= "$work"
          export GIT_CONFIG_NOSYSTEM=1 GIT_CONFIG_GLOBAL=/dev/null GIT_TERMINAL_PROMPT=0
          export GIT_CONFIG_COUNT=1 GIT_CONFIG_KEY_0=http.extraHeader
          GIT_CONFIG_VALUE_0="Authorization: Basic $(printf 'x-access-token:%s' "$TOKEN" | base64 -w0)"
          export GIT_CONFIG_VALUE_0
          git -C "$work" -c core.hooksPath=/dev/null -c transfer.fsckObjects=true fetch -q --no-tags --no-recurse-submodules \
            --no-write-fetch-head "$GITHUB_SERVER_URL/$REPOSITORY" "+$COMMIT:refs/heads/graded"
          git -C "$work" symbolic-ref HEAD refs/heads/graded
      - name: Grade, with nothing in the environment
        env:
          LAB_SEEDS: ${{ secrets.LAB_SEEDS }}
          COMMIT: ${{ inputs.commit }}
          LABS: ${{ inputs.labs }}
        run: |
          private="$RUNNER_TEMP/private"
          results="$RUNNER_TEMP/results"
          mkdir -m 700 -p "$private" "$results"
          printf '%s' "$LAB_SEEDS" > "$private/seeds.json"
          node=$(command -v node)
          status=0
          env -i PATH=/usr/bin:/bin HOME="$RUNNER_TEMP" LANG=C.UTF-8 "$node" grader/bin/run.mjs grade "$RUNNER_TEMP/work.git" \
            --commit "$COMMIT" --lab "$LABS" --private "$private" --out "$results" > "$RUNNER_TEMP/sheet.txt" 2> "$RUNNER_TEMP/errors.txt" || status=$?
          rm -rf "$private"
          # 1 is a result, that the lab is not passed; 2 is none.
          if [ "$status" -gt 1 ]; then cat "$RUNNER_TEMP/errors.txt"; exit "$status"; fi
      - name: Keep the results
        uses: actions/upload-artifact@v6
        with:
          name: official-${{ github.run_id }}-${{ github.run_attempt }}
          path: ${{ runner.temp }}/results
          # A crash also exits with 1, but leaves no result.
          if-no-files-found: error
          retention-days: 30
