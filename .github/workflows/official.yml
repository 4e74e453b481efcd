# Grades one commit of a student's repository officially, in the jail. For a private staff repository: its log and artifacts
# are about people. Other workflows may call it.
name: Official grading
on:
  workflow_dispatch:
    inputs:
      repository: { description: 'The repository, such as course/lab3-group7', type: string, required: true }
      commit: { description: Its commit in full, type: string, required: true }
      labs: { description: 'Labs, such as lab3,lab4', type: string, required: true }
  workflow_call:
    inputs:
      repository: { type: string, required: true }
      commit: { type: string, required: true }
      labs: { type: string, required: true }
      staff-repository: { description: 'The repository of this workflow, if another one calls it', type: string, default: '' }
      staff-ref: { description: 'Its branch, tag or commit', type: string, default: '' }
    secrets:
      STAFF_READ_TOKEN: { description: May read contents of staff-repository, required: false }
      STUDENT_READ_TOKEN: { description: May read contents of the students' repositories and nothing else, required: true }
      LAB_SEEDS: { description: seeds.json of the private folder, required: true }
permissions:
  contents: read
jobs:
  grade:
    name: Grade
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - name: Refuse a public repository
        if: ${{ !github.event.repository.private }}
        run: |
          echo '::error::Official grading belongs in a private repository: its log and artifacts are about people.'
          exit 1
      # In a called workflow, github.repository is the caller's.
      - uses: actions/checkout@v7
        with:
          repository: ${{ inputs.staff-repository || github.repository }}
          ref: ${{ inputs.staff-ref }}
          token: ${{ secrets.STAFF_READ_TOKEN || github.token }}
          persist-credentials: false
      - name: Require the staff repository
        run: |
          [ -d solutions-private ] || { echo '::error::This is not the staff repository. Pass staff-repository and STAFF_READ_TOKEN.'; exit 1; }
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
          retention-days: 30
