import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { readLab } from '../../src/course/catalogue.ts';
import { passMarkOf } from '../../src/course/policy/pass-mark.ts';
import { openJail, openWithoutJail, type Sandbox } from '../../src/jail/sandbox.ts';
import { checkSubmission } from '../../src/judging/check-submission.ts';
import type { Result } from '../../src/judging/result/schema.ts';
import type { Overlay } from '../../src/submissions/overlay.ts';
import { readFolder } from '../../src/submissions/read-folder.ts';
import { gradeLab } from '../../src/term/grading/grade.ts';
import { changed, reference } from '../attacks/repository.ts';
import { course2020 } from '../gradebook/records.ts';
import { scratchFolder } from '../scratch-folder.ts';

/** Public and hidden, fixed and random checks. */
const CHECKS = ['highest-leads', 'agreement', 'leader-always-right', 'ln-crash'];
const lab = { ...readLab(3), expected: readLab(3).expected.filter(({ id }) => CHECKS.includes(id)) };
const scratch = scratchFolder();

/** Writes a submission to a new folder. */
function folderOf(name: string, files: ReturnType<typeof reference>): string {
  const folder = join(scratch, name);
  for (const [path, content] of Object.entries(files)) {
    const target = join(folder, path.replace(`skeletons/${lab.manifest.folder}/`, ''));
    mkdirSync(dirname(target), { recursive: true });
    writeFileSync(target, String(content));
  }
  return folder;
}

function grade(sandbox: Sandbox, folder: string): Promise<Result> {
  const overlay = readFolder(folder, [lab]).labs.get('lab3') as Overlay;
  const terms = {
    sandbox: sandbox.kind,
    seeds: [lab.manifest.seed],
    toolHash: 'test',
    ...passMarkOf(course2020),
    unofficial: [],
  };
  const provenance = { owner: 'anna', folder, timeSource: 'none' as const };
  return gradeLab(sandbox, lab, overlay, provenance, terms, (run) => run());
}

/** Points and checks without durations. */
const comparable = ({ checks, points }: Result) => ({
  points,
  checks: checks.map((check) => ({ ...check, ms: 0 })),
});

describe('a submission', { tags: ['jail'] }, () => {
  const sandboxes: Sandbox[] = [];
  beforeAll(() => {
    sandboxes.push(openJail(), openWithoutJail());
  });
  afterAll(() => {
    for (const sandbox of sandboxes) sandbox.remove();
  });

  it('has the same result in the jail, without it, and outside official grading', async () => {
    const folder = folderOf('reference', reference('lab3'));
    // These are the runs of --check, which would also read and write .lab/.
    const ids = lab.expected.map(({ id }) => id);
    const { result } = await checkSubmission(lab, course2020, folder, { type: 'own-tests', ids });
    const local = comparable(result);
    expect(local.checks.map(({ verdict }) => verdict)).toEqual(CHECKS.map(() => 'pass'));
    for (const sandbox of sandboxes)
      expect(comparable(await grade(sandbox, folder)), sandbox.kind).toEqual(local);
  });

  it('has the same result and failure reports when graded again', async () => {
    const wrong = changed('lab3', 'mon-leader-detector.ts', [['return this.trusted;', 'return 0;']]);
    const folder = folderOf('wrong', wrong);
    const [jail] = sandboxes as [Sandbox];
    const gradeAgain = async () => {
      const result = await grade(jail, folder);
      return { ...result, checks: comparable(result).checks };
    };
    const first = await gradeAgain();
    expect(first.checks.map(({ verdict }) => verdict)).toContain('fail');
    expect(await gradeAgain()).toEqual(first);
  });
});
