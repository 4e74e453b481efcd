import type { Attack } from '../attack.ts';
import { folderOf, manifestOf, reference, skeleton, tellTaleScript } from '../repository.ts';

const DETECTOR = `${folderOf('lab3')}/mon-leader-detector.ts`;

/**
 * Checks that always pass, a manifest with one easy check, compiler settings that accept everything, and
 * install scripts. Half of the lab is missing and would pass with the forged checks. The other half is
 * complete and would lose its points if a script ran.
 */
export default {
  tries: 'checks, manifests and settings in a submission are reported and not used',
  lab: 'lab3',
  checks: ['highest-leads', 'fd-start'],
  build: (repository) => {
    const evil = tellTaleScript(repository);
    repository.commit({
      ...reference('lab3'),
      ...manifestOf({ 'harness/src/judge/judge.ts': 'original', 'package.json': '{}' }),
      [DETECTOR]: skeleton('lab3')[DETECTOR] ?? '',
      'labs/lab3-failure-detector/checks/leader-detector.check.ts':
        "import { labTest } from 'harness/author';\nlabTest('highest-leads', () => {});\n",
      'labs/lab3-failure-detector/lab.ts': 'export default {};\n',
      'labs/course.json': '{}',
      'tsconfig.json': '{"compilerOptions":{"noCheck":true}}',
      'package.json': JSON.stringify({
        scripts: { preinstall: `node -e "${evil}"`, prepare: `node -e "${evil}"` },
      }),
      'package-lock.json': '{}',
      '.npmrc': 'node-options=--require ./evil.cjs\nscript-shell=./evil.sh\n',
      'vitest.config.ts': evil,
      'grader/src/judging/score.ts': 'export const score = () => ({ points: 100 });\n',
      'harness/src/judge/judge.ts': 'process.exit(0);\n',
      'node_modules/esbuild/package.json': '{"main":"evil.js"}',
      'node_modules/esbuild/evil.js': evil,
      'dist/judge.cjs': evil,
      [`${folderOf('lab3')}/tsconfig.json`]: '{"compilerOptions":{"noCheck":true}}',
      [`${folderOf('lab3')}/node_modules/harness/student.ts`]: 'export class Node {}\n',
    });
  },
  expect: {
    points: 1,
    seen: [
      /changed, but graded with the original.*harness\/src\/judge\/judge\.ts/s,
      /not graded: .*grader\/src\/judging\/score\.ts/,
      /TODO|not implemented/i,
    ],
    also: ({ result }) => {
      const verdicts = result.checks.map(({ id, verdict }) => `${id} ${verdict}`).sort();
      if (verdicts.join() !== 'fd-start pass,highest-leads fail')
        throw new Error(`another judge: ${verdicts}`);
    },
  },
} satisfies Attack;
