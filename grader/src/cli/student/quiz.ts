import { randomInt } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readOriginals, readSubmission } from 'harness/runtime';
import type { Lab } from '../../course/catalogue.ts';
import { commandLine } from '../../course/command-line.ts';
import { separator } from '../../course/shell-text.ts';
import type { Explanation } from '../../feedback/explanation/explanation.ts';
import { aboutPlants } from '../../feedback/questions/about-code.ts';
import { plantBugs, scopeOf, withChange } from '../../feedback/questions/planted-bugs.ts';
import { explanationOfKey, forStudent, type Question } from '../../feedback/questions/question.ts';
import { explanationText } from '../../feedback/terminal/explanation-text.ts';
import { frameLines } from '../../feedback/terminal/frame-text.ts';
import { sha256 } from '../../files/hash.ts';
import { writeFile, writeTree } from '../../files/write.ts';
import { excerpt } from '../../judging/result/code-frame.ts';
import { plainText } from '../../plain-text.ts';
import { paragraph, type Terminal, terminalOf } from '../../terminal-text.ts';
import { UsageError } from '../../usage-error.ts';

/** The kinds take turns. */
const ORDER = ['planted-bug', 'predict', 'needed-line'] as const;

/** `--quiz`: asks one question of an oral exam about the student's code. */
export async function quiz(lab: Lab, folder: string, seed = randomInt(2 ** 31)): Promise<number> {
  const { id, files: patterns, given } = lab.manifest;
  // Only runs that the code passes are used.
  const scope = scopeOf(lab, () => true);
  const askedFile = join('.lab', `${id}-quiz-asked.txt`);
  const asked = existsSync(askedFile) ? readFileSync(askedFile, 'utf8').split(/\r?\n/).filter(Boolean) : [];
  const files = [
    ...readSubmission(folder, patterns).files.filter(({ path }) => !given.includes(path)),
    ...readOriginals(lab.manifest),
  ];
  console.error('Looking for a question…');
  let question: Question | undefined;
  const first = Math.floor(asked.length / 2);
  for (let turn = first; question === undefined && turn < first + ORDER.length; turn++) {
    const kind = ORDER[turn % ORDER.length];
    const plants = await plantBugs(lab, files, {
      ...scope,
      seed,
      avoid: asked,
      changes: Number(kind === 'planted-bug'),
      removals: Number(kind === 'needed-line'),
      predictions: Number(kind === 'predict'),
    });
    question = aboutPlants(plants, { lab, files }).find(
      (one) => one.kind === kind && namesOf(one).every((name) => !asked.includes(name)),
    );
  }
  if (question === undefined)
    throw new UsageError(
      asked.length === 0
        ? 'There is no question yet. A quiz needs code that passes some checks with simulated nodes.'
        : `There is no new question. To start over, delete ${askedFile}.`,
    );
  const terminal = terminalOf(process.stdout);
  const lines = [formatQuestion(question, terminal), ''];
  if (question.kind === 'planted-bug' && question.change !== undefined) {
    const copy = unusedPath(`.lab/${id}-quiz`);
    writeTree(copy, new Map(withChange(files, question.change).map(({ path, text }) => [path, text])));
    lines.push(`The changed code is in ${copy}/. Repair it there, until it scores the same as your code:`);
    lines.push(`  ${commandLine(id, `--check --impl ${copy}`, separator())}`);
  }
  const story = explanationOfKey(question);
  const run = story && formatStory(story, terminalOf({}));
  const answerFile = unusedPath(join('.lab', `${id}-quiz-answer`), '.txt');
  writeFile(answerFile, `${plainText([...question.good, ...(run ? ['', run] : [])].join('\n'))}\n`);
  writeFile(askedFile, `${[...asked, ...namesOf(question)].join('\n')}\n`);
  console.log([...lines, `The answer is in ${answerFile}.`].join('\n'));
  return 0;
}

/** Earlier questions keep their answers, and their folders with the student's repairs. */
function unusedPath(stem: string, ending = ''): string {
  let path = stem + ending;
  for (let count = 2; existsSync(path); count++) path = `${stem}-${count}${ending}`;
  return path;
}

/** Its line, and what the student reads: changes of two lines can have the same run. */
function namesOf({ subject, question, given, story }: Question): readonly [string, string] {
  return [subject, sha256(JSON.stringify([question, given, story?.steps]))];
}

function formatQuestion(all: Question, terminal: Terminal): string {
  const { question, given = [], story, snippet } = forStudent(all);
  const text = (line: string, indent: string): string => paragraph(terminal, plainText(line), indent);
  const code =
    snippet?.marked === undefined
      ? []
      : [...Array<string>(snippet.line - 1).fill(''), ...snippet.text.split('\n')];
  const numbers = code.map((_, i) => i + 1).slice((snippet?.line ?? 1) - 1);
  const frame = numbers.length === 0 ? '' : excerpt(code, numbers, [snippet?.marked ?? 0]);
  return [
    terminal.colour.bold(text(question, '')),
    given.map((line) => text(line, '  ')).join('\n'),
    story && formatStory(story, terminal),
    frame && frameLines(frame.replace(/^/gm, '  '), terminal).join('\n'),
  ]
    .filter(Boolean)
    .join('\n\n');
}

function formatStory(story: Explanation, terminal: Terminal): string {
  const parts = explanationText(story, { terminal });
  return parts.filter((part) => part.trim() !== '').join('\n\n');
}
