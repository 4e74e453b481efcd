/** Approvals, exams and the roster. The assistant thinks of none of them unless the screen does. */
import { nextIn, withoutFindings, wordsOf } from '../laws/screen.ts';
import { END } from '../laws/terms.ts';
import type { Assistant } from './assistant.ts';

/** Those whose released result asks them to come, and still holds. */
export function waitingForApproval(assistant: Assistant): { who: string; lab: string }[] {
  const { term, play } = assistant;
  if (term.rules.approval === undefined) return [];
  const releases = play.office
    .read('releases.jsonl')
    .split('\n')
    .filter(Boolean)
    .map((line) => JSON.parse(line));
  return play.office.table('report/csv/labs.csv').flatMap(({ login: who, lab, status, open }) => {
    const own = releases
      .filter((one) => one.lab === lab)
      .map(({ scores }) => scores[who] ?? scores[who.toLowerCase()]);
    const verdict = own.findLast(Boolean)?.verdict;
    return verdict === 'waiting' && status === 'released' && open === '' ? { who, lab } : [];
  });
}

/** Does what the output of `deadline` or `report` asks for. Returns whether there was something. */
export async function doChores(assistant: Assistant, printed: string): Promise<boolean> {
  const { play, term } = assistant;
  const commandCount = play.commands.length;
  if (/approval/.test(withoutFindings(printed)))
    for (const { who, lab } of waitingForApproval(assistant)) {
      const reject = who === term.rejected ? ['--reject'] : [];
      await assistant.type([
        'approve',
        '--student',
        who,
        '--lab',
        lab.slice(3),
        '--reason',
        'Shown',
        ...reject,
      ]);
      // This may have used the last retry of her term, so the screen has to say who is still waiting.
      if (who === term.rejected) break;
    }
  if (Date.now() >= END) {
    const { text } = nextIn(printed);
    const [leave] = /npm run enter -- left .*/.exec(printed) ?? [];
    if (leave) await assistant.type(wordsOf(leave));
    await holdExams(assistant, text);
    if (text.includes('marks.csv') && play.marks.ann.exam === '') {
      play.marks.ann.exam = 'absent';
      play.writeMarks();
      return true;
    }
  }
  return play.commands.length > commandCount;
}

/** Ann never comes. Her absence is declared final when the screen says how. */
async function holdExams(assistant: Assistant, text: string): Promise<void> {
  const { play, term } = assistant;
  const [, names] = /record the oral exam.*? for ([^;\n]+)/.exec(text) ?? [];
  for (const who of names?.split(', ') ?? []) {
    if (!play.recorded.some((one) => one.kind === 'oral' && one.who === who))
      await play.now(term.labs[0], { kind: 'oral', who, outcome: who === 'ann' ? 'absent' : 'passed' });
    else if (who === 'ann' && text.includes('oral-absent'))
      await assistant.type('adjust --student ann --kind oral-absent --value final --reason Away'.split(' '));
  }
}
