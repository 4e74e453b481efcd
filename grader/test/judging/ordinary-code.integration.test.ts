import { cpSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { privateFolder, readLab } from '../../src/course/catalogue.ts';
import { checkSubmission } from '../../src/judging/check-submission.ts';
import { course2020 } from '../gradebook/records.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { type Files, LANGUAGE, LAYOUT } from './ordinary-code.ts';

const lab = readLab(3);
const scratch = scratchFolder();

/** Judges the solution with these files added. Its leader detector throws unless every `holds` returns true. */
async function judgeWith(cases: Readonly<Record<string, Files>>) {
  const folder = mkdtempSync(join(scratch, 'submission-'));
  const write = (path: string, text: string) => {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  };
  cpSync(join(privateFolder(lab), 'solution'), folder, { recursive: true });
  const names = Object.keys(cases);
  for (const [i, files] of Object.values(cases).entries()) {
    for (const [path, text] of Object.entries(files)) write(`case${i}/${path}`, text);
  }
  write(
    'cases.ts',
    `${names.map((_, i) => `import { holds as case${i} } from './case${i}/feature.ts';`).join('\n')}
const cases = { ${names.map((name, i) => `${JSON.stringify(name)}: case${i}`)} };
export const broken = () => Object.entries(cases).flatMap(([name, holds]) => (holds() ? [] : [name]));`,
  );
  const detector = readFileSync(join(folder, 'mon-leader-detector.ts'), 'utf8');
  const changed = detector.replace(
    'this.trusted = this.highest();\n  }',
    "if (broken().length > 0) throw new Error('broken: ' + broken().join());\n$&",
  );
  expect(changed).not.toBe(detector);
  write('mon-leader-detector.ts', `import { broken } from './cases.ts';\n${changed}`);
  const { result } = await checkSubmission(lab, course2020, folder, {
    type: 'own-tests',
    ids: ['highest-leads'],
  });
  const { problems, checks, points, of } = result;
  const failures = checks.flatMap(({ id, failure }) => (failure ? [`${id}: ${failure.message}`] : []));
  return { problems, failures, lostPoints: of - points };
}

const ALL_POINTS = { problems: [], failures: [], lostPoints: 0 };

describe('a correct solution gets all points', () => {
  it('with any TypeScript feature', async () => {
    const cases = Object.entries(LANGUAGE).map(([name, text]) => [name, { 'feature.ts': text }] as const);
    expect(await judgeWith(Object.fromEntries(cases))).toEqual(ALL_POINTS);
  });

  it('with any layout of files', async () => {
    expect(await judgeWith(LAYOUT)).toEqual(ALL_POINTS);
  });
});
