import { writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { execa } from 'execa';
import { toolRoot } from 'harness/runtime';
import { describe, expect, it } from 'vitest';
import { SHARDS } from './ci-shards.ts';
import { scratchFolder } from './scratch-folder.ts';

const root = toolRoot();

/** Runs the script with stand-ins. Its npm fails if the last word is `failing`. */
async function runScript(hash: string, failing = '') {
  const bin = scratchFolder();
  const scripts = {
    git: `echo ${hash}`,
    id: 'echo 1000',
    npm: `echo "ran $*"; [ "\${!#}" != "${failing}" ]`,
  };
  for (const [name, code] of Object.entries(scripts))
    writeFileSync(join(bin, name), `#!/usr/bin/env bash\n${code}\n`, { mode: 0o755 });
  const env = { PATH: bin + delimiter + process.env.PATH };
  const { stdout, exitCode } = await execa('bash', [join(root, '.ci/run')], { env, reject: false });
  return { stdout, exitCode, commands: stdout.match(/(?<=^ran ).*/gm) };
}

describe('.ci/run', { tags: ['unix', 'bash'] }, () => {
  const guard = (shard: string) => `run test:guard -- --shard=${shard}`;

  it("runs the quick tests and the fixed part, and the hashes choose each of the workflow's other shards", async () => {
    const [fixed, ...others] = SHARDS;
    const sampled = [];
    for (const i of others.keys()) {
      const { commands, exitCode } = await runScript((0xffff_ff00 + i).toString(16).padEnd(40, 'f'));
      expect([exitCode, commands.slice(0, -1)]).toEqual([0, ['ci', 'run setup', 'test', guard(fixed)]]);
      sampled.push(commands.at(-1));
    }
    expect(sampled.sort()).toEqual(others.map(guard).sort());
  });

  it.each(SHARDS.slice(0, 2))(
    'fails with shard %s, and ends with the command that repeats it',
    async (shard) => {
      const { stdout, exitCode } = await runScript('0'.repeat(40), `--shard=${shard}`);
      expect(exitCode).toBe(1);
      expect(stdout.split('\n').at(-1)).toContain(`npm ${guard(shard)}`);
    },
  );
});
