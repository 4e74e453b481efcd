/** Shows the differences from Canvas, and asks which of them to apply. */

import { commandLine } from '../../../course/command-line.ts';
import { plainText } from '../../../plain-text.ts';
import { CANVAS_FILE, changeCanvasCourse, readCanvasCourse } from '../../../term/gradebook/gradebook.ts';
import { groupBy } from '../../../term/lookup.ts';
import { keepNeed } from '../../../term/status/staff/need.ts';
import type { Difference } from './people.ts';

/** How staff answer. */
export interface Answers {
  /** `--yes` */
  readonly yes: boolean;
  /** Undefined without a terminal. */
  readonly ask: (question: string) => Promise<boolean | undefined>;
}

const QUESTIONS: Readonly<Record<Difference['kind'], string>> = {
  addition: 'Apply this to roster.csv and groups.csv?',
  identity: 'Is this the same person?',
  section: 'Change these sections?',
  leaver: 'Has this student left the course? They then get no grade.',
  group: 'Change these groups? Work that is already submitted then counts for the new members.',
};

/** Returns those that staff agree to, and whether any is left without an answer. A no is remembered. */
export async function agreed<T extends Difference>(
  folder: string,
  all: readonly T[],
  { yes, ask }: Answers,
): Promise<{ readonly accepted: T[]; readonly isOpen: boolean }> {
  const declined = new Set(
    readCanvasCourse(folder)?.declined.map(({ login, change }) => `${login} ${change}`),
  );
  const open = all.filter(({ login, change }) => !declined.has(`${login} ${change}`));
  const accepted: T[] = [];
  let isOpen = false;
  // Whether someone has left, or is the same person, has its own answer for each student.
  const questionOf = ({ kind, login }: T): string =>
    !yes && (kind === 'leaver' || kind === 'identity') ? `${kind} ${login}` : kind;
  for (const same of groupBy(open, questionOf).values()) {
    const [{ kind }] = same;
    const list = ['In Canvas:', ...same.map(({ text }) => `  ${text.replaceAll('\n', ' ')}`)].join('\n');
    console.log(plainText(`\n${list}`));
    const answer = yes ? kind === 'addition' || undefined : await ask(QUESTIONS[kind]);
    if (answer) accepted.push(...same);
    else if (answer === false) {
      changeCanvasCourse(folder, (old) => ({ declined: [...old.declined, ...same] }));
      console.log(`To be asked again, delete them under "declined" in ${CANVAS_FILE}.`);
    } else {
      isOpen = true;
      const advice = `To decide this, run \`${commandLine('deadline')}\` in a terminal, without --yes.`;
      console.log(advice);
      keepNeed({ keys: same.map(({ login, change }) => `canvas ${login} ${change}`), lines: [list, advice] });
    }
  }
  return { accepted, isOpen };
}
