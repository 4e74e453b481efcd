/** Kills each command that changes the private folder before each of its writes, repeats it, and compares with an undisturbed run. */
import './sweep.ts';
import '../term-model/mocks.ts';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { STAFF_SCRIPTS } from '../../src/course/command-list.ts';
import { sha256 } from '../../src/files/hash.ts';
import { acceptRules, heldEdit } from '../../src/term/gradebook/facts/rules/policy.ts';
import { undoInterruptedChange } from '../../src/term/gradebook/folder/journal.ts';
import { serveReport } from '../../src/term/report/serve.ts';
import { Play } from '../term-model/laws/play.ts';
import { wordsOf } from '../term-model/laws/screen.ts';
import type { Term } from '../term-model/laws/terms.ts';
import { plainTerm } from '../term-model/lazy/rare-terms.ts';
import { DAY, DUE, POINTS, type World } from '../term-model/world.ts';
import { contentsOf, sweep } from './sweep.ts';

/** Each run of a command draws the same ids and seeds. */
const ids = vi.hoisted(() => ({ command: 0, drawn: 0 }));
vi.mock(import('node:crypto'), async (original) => {
  const real = await original();
  const hash = (text: string) => real.createHash('sha512').update(text).digest();
  return {
    ...real,
    randomUUID: () => hash(String(ids.command)).toString('hex') as never,
    randomInt: () => 7,
    // Only the lines of one change need different ids.
    randomBytes: (size: number) =>
      hash(size === 6 ? `${ids.command} ${ids.drawn++}` : 'key').subarray(0, size),
  };
});

vi.mock(import('../../src/term/similarity/tokens-in-sandbox.ts'), async () => {
  const { tokensOf } = await import('../../src/term/similarity/tokens.ts');
  return { tokensInSandbox: async (_, all) => new Map(all.flat().map((text) => [text, tokensOf(text)])) };
});

const OTHER_COMMANDS = {
  'only reads the private folder': ['rules', 'slip', 'student', 'handout'],
  'changes no private folder of a real term': ['setup', 'demo', 'new-lab', 'skeletons', 'audit'],
  'has no fake here, and stores its notes as `collect` does': ['repositories'],
};

/** Repeated after its end, such a command changes no grade, but notes the same scores, the new roster or the format. */
const LEAVES_A_NOTE = /^!(release|enter login|purge --before 2021)/;

/** Lines that begin with `!` are swept. The others only prepare the next one. */
type Script = readonly (string | ((play: Play) => unknown))[];

const edit = (file: string, old: string | RegExp, text: string) => (play: Play) =>
  play.office.write(file, play.office.read(file).replace(old, text));
const write =
  (file: string, ...lines: string[]) =>
  (play: Play) =>
    play.office.write(file, lines);
const GRADED = 'deadline --lab 3 --org course --yes';
/** The button in the exam room. */
const RECORD_EXAM = '!oral record';
const ANN = '--student ann --lab 3';

const SCRIPTS: Record<string, [Term['platform'], Script]> = {
  'a lab, step by step': [
    'github',
    [
      '!upgrade',
      '!collect --lab 3 --org course',
      '!grade batch --lab 3',
      '!release --lab 3',
      'deadline --yes',
      `!adjust ${ANN} --points=+5 --reason good`,
      'release --lab 3',
      '!publish --lab 3',
      '!report',
      '!similarity --lab 3',
      write(
        '../export.csv',
        'Student,ID,SIS User ID,SIS Login ID,Section,Lab 3 (1)',
        'Points Possible,,,,,100',
        'Ann,1,s-ann,ann,A,',
      ),
      '!canvas ~/export.csv',
      '!moodle',
      '!archive',
      '!purge --before 2020-02-06 --yes',
      '!purge --before 2021-01-01 --yes',
    ],
  ],
  'deadline on GitHub': ['github', [`!${GRADED}`]],
  downloads: [
    'moodle',
    [
      (play) => play.source('lab3'),
      '!collect --lab 3 --from ~/lab3.zip --times ~/lab3-times.csv --downloaded 2020-02-12T10:00',
      '!complete --lab 3',
      'deadline --yes',
      `adjust ${ANN} --points=+5 --reason good`,
      '!deadline --yes',
    ],
  ],
  decisions: [
    'github',
    [
      GRADED,
      `!enter extension ${ANN} --until '2020-02-10 12:00' --reason ill`,
      `!enter choice ${ANN} --commit COMMIT`,
      `!enter time ${ANN} --commit COMMIT --at '2020-02-05 09:00'`,
      '!enter exemption --student cyd --lab 3 --reason ill',
      `!enter repository ${ANN} --repository other`,
      write('by-hand/cyd/a.ts', ''),
      "!enter submission --student cyd --lab 3 --repository by-hand/cyd --at '2020-02-05 09:00'",
      "!resit --student Bob --lab 3 --until '2020-02-25 12:00' --reason again",
      write('../marking.csv', 'packet,outcome,reason,by', 'lab3/ann/ann,passed,Asked,ta'),
      '!oral import ~/marking.csv',
      RECORD_EXAM,
      "enter extension --student Bob --lab 3 --until '2020-12-01 12:00' --reason ill",
      '!confirm --student Bob --lab 3 --reason checked',
      edit('course.json', '"slipDays"', '"approval":{"attempts":3},"slipDays"'),
      // A new condition needs a person's yes.
      ({ office }) => acceptRules(office.folder, heldEdit(office.folder).edited),
      `!approve ${ANN} --reject`,
    ],
  ],
  names: [
    'github',
    [
      edit('marks.csv', 'Bob,85', 'Bob,20'),
      `adjust ${ANN} --kind carried-over --value 85 --reason earlier`,
      edit('roster.csv', /,(ann|Bob),/g, ',$1$1,'),
      edit('roster.csv', ',annann,', ',Bob,'),
      edit('roster.csv', ',BobBob,', ',ann,'),
      '!enter rename --old ann,Bob --new Bob,ann',
      '!enter login --old cyd --new cyd2',
      '!enter left --login cyd2',
      write('extension.csv', 'lab,login,until,reason'),
      '!enter use-file --file extension.csv',
      write('mark.csv', 'login,exam'),
      '!enter set-aside --file mark.csv',
    ],
  ],
};

it('sweeps each staff command, or says why not', () => {
  const lines = Object.values(SCRIPTS).flatMap(([, script]) => script);
  const swept = lines.flatMap((line) => (typeof line === 'string' && /^!([\w-]+)/.exec(line)?.[1]) || []);
  const covered = new Set([...swept, ...Object.values(OTHER_COMMANDS).flat()]);
  expect([...covered].sort()).toEqual(STAFF_SCRIPTS.toSorted());
});

it.each(Object.entries(SCRIPTS))('%s', async (_, [platform, script]) => {
  const play = new Play({ ...plainTerm(['lab3']), platform });
  const { office, world } = play;
  const notices = vi.spyOn(console, 'error').mockImplementation(() => {});
  onTestFinished(() => {
    notices.mockRestore();
    office.close();
  });
  vi.stubEnv('GIT_AUTHOR_NAME', 'ta');
  for (const [who, daysEarly] of [
    ['ann', 2],
    ['Bob', 0.5],
  ] as const) {
    play.setTime(DUE.lab3 - daysEarly * DAY);
    await play.now('lab3', {
      kind: 'work',
      form: 'loose',
      who,
      code: POINTS.indexOf(80),
      revision: daysEarly * 2,
    });
  }
  play.setTime(DUE.lab3 + 10 * DAY);

  for (const line of script) {
    play.wait();
    if (typeof line !== 'string') {
      line(play);
      continue;
    }
    ids.command++;
    const args = argsOf(line, play);
    const run = async () => {
      ids.drawn = 0;
      if (line === RECORD_EXAM) return recordExam(office.folder);
      const { exitCode, printed } = await office.atTerminal(() => office.run(...args));
      if (!printed.includes('already exists')) expect(exitCode, `${line}\n${printed}`).toBeLessThan(2);
    };
    if (!line.startsWith('!')) {
      await run();
      continue;
    }
    await sweep({
      root: office.home,
      run,
      observe: () => ({ line, files: dataIn(office.folder), posts: world.posts.map(({ text }) => text) }),
      mayCountTwice: LEAVES_A_NOTE.test(line),
      // All kills within one change should be undone to the same files.
      classify: () => {
        const hadLog = office.has('.journal/steps.jsonl');
        undoInterruptedChange(office.folder);
        return sha256(JSON.stringify([hadLog, dataIn(office.folder), world.posts.length]));
      },
      saveOthers: () => saveGitHub(world),
    });
  }
});

/** Without what has no effect: the file of a lock that no process holds, and a cut-off entry in a record of hashes. */
function dataIn(folder: string): Record<string, unknown> {
  return Object.fromEntries(
    Object.entries(contentsOf(folder))
      .filter(([path]) => !path.endsWith('.lock'))
      .map(([path, text]) => [path, path.endsWith('.written') ? text.match(/\w{16} \w{16}$/gm) : text]),
  );
}

async function recordExam(folder: string): Promise<void> {
  const { address, close } = await serveReport({ folder, by: 'ta' });
  try {
    const reply = await fetch(`${address}exam/Bob.record`, {
      method: 'POST',
      body: new URLSearchParams({ form: 'one', outcome: 'passed', note: 'Knows both timers' }),
      headers: { origin: new URL(address).origin },
      redirect: 'manual',
    });
    expect(reply.status, await reply.text()).toBe(303);
  } finally {
    await close();
  }
}

function argsOf(line: string, play: Play): string[] {
  const { commit } = play.repositoryOf({ who: 'ann', lab: 'lab3' }).pushes.at(-1);
  const [name, ...rest] = line.replace(/^!/, '').replace('COMMIT', commit).split(' ');
  const takesBy = /^(adjust|approve|complete|confirm|deadline|enter|release|report|resit)$/.test(name);
  const by = takesBy && !line.includes('--by') ? ['--by', 'ta'] : [];
  const words = wordsOf(['npm run', name, '--', ...rest, ...by].join(' '));
  return words.map((word) => (word.startsWith('~/') ? join(play.office.home, word.slice(2)) : word));
}

function saveGitHub({ posts, repositories }: World): () => void {
  const savedPosts = [...posts];
  const saved = repositories.map(({ pages, isNewsOpen }) => ({ pages: new Map(pages), isNewsOpen }));
  return () => {
    posts.splice(0, posts.length, ...savedPosts);
    for (const [index, one] of saved.entries()) Object.assign(repositories[index], one);
  };
}
