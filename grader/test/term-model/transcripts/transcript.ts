/** Plays a transcript. A line is a comment (`#`), output (`|`), a command (`$`), or one of the events in `actionsOf`. */
import { utimesSync } from 'node:fs';
import { join } from 'node:path';
import { Temporal } from 'temporal-polyfill';
import { editions } from '../editions.ts';
import { changeStarter } from '../fakes.ts';
import { Play } from '../laws/play.ts';
import { findingsIn, wordsOf } from '../laws/screen.ts';
import { type Login, STUDENTS, type Term, timeOf } from '../laws/terms.ts';
import { plainTerm } from '../lazy/rare-terms.ts';
import { type LabId, MINUTE, POINTS, required } from '../world.ts';
import { DefaultTerm, handOut } from './default-term.ts';
import { mailsUntil } from './mails.ts';

/** Returns the output, if it has any. */
type Action = (...parts: never[]) => unknown;

function actionsOf(play: Play): [RegExp, Action][] {
  const { office, world } = play;
  const repository = (name: string) => required(world.repositories.find((one) => one.name === name));
  let judgedCount = 0;
  world.onJudging = () => judgedCount++;

  async function type(command: string) {
    play.wait();
    judgedCount = 0;
    world.written.length = 0;
    const args = wordsOf(command).map((word) => word.replace(/^~/, office.home));
    const { printed, exitCode } = await office.atTerminal(() => play.run(...args));
    return exitCode === 0 ? printed : `${printed}\n(exit code ${exitCode})`;
  }

  /** Shows the screen only if the command fails. */
  async function runUnseen(command: string) {
    const printed = await type(command);
    return play.commands.at(-1).exitCode === 0 ? undefined : printed;
  }

  async function press(label: string) {
    const { printed } = play.commands.at(-1);
    const finding = findingsIn(printed).find(({ labels }) => labels.includes(label));
    if (finding === undefined) throw new Error(`No remedy is called "${label}":\n${printed}`);
    return type(finding.commands[finding.labels.indexOf(label)]);
  }

  function submit(who: Login, lab: LabId, points: string, branch: string | undefined) {
    const [code, revision] = [POINTS.indexOf(Number(points)), play.works.length + 1];
    return play.now(lab, {
      kind: 'work',
      form: 'loose',
      who,
      code,
      revision,
      isOnBranch: branch !== undefined,
    });
  }

  function grades() {
    const columns = [
      'login',
      ...play.term.labs.flatMap((lab) => [lab, `${lab}Released`]),
      'labGrade',
      'labPart',
      'letter',
    ];
    const rows = STUDENTS.map((who) => columns.map((column) => play.grade(who)[column] || '-'));
    return [columns, ...rows].map((row) => row.map((cell) => cell.padEnd(14)).join('')).join('\n');
  }

  return [
    [/^\$ (npm run .*)$/, type],
    [/^press "(.*)"$/, press],
    [
      /^on (\S+) (\S+)$/,
      (day, time) =>
        play.setTime(Temporal.ZonedDateTime.from(`${day}T${time}[Europe/Oslo]`).epochMilliseconds),
    ],
    [/^(\w+) submits (lab\d) with (\d+) points( on a branch)?$/, submit],
    [/^the checks of (lab\d) change$/, (lab) => editions.checks[lab]++],
    [/^the starter code of (lab\d) changes$/, changeStarter],
    [/^no times are recorded$/, () => void office.write('seen.jsonl', '')],
    [/^the tool changes$/, () => editions.tool++],
    [
      /^(\w+)'s (lab\d) can't be fetched for (\d+) days$/,
      (who, lab, days) => {
        const minute = (world.now - timeOf({ lab, day: 0, minute: 0 })) / MINUTE;
        return play.events([{ kind: 'outage', day: 0, who, lab, minute, days: Number(days) }]);
      },
    ],
    [/^(\w+) asks for a regrade of (lab\d)$/, (who, lab) => play.now(lab, { kind: 'request', who })],
    [
      /^copy the download of (lab\d)$/,
      (lab) => utimesSync(join(office.home, `${lab}.zip`), new Date(), new Date()),
    ],
    [/^download (lab\d)$/, (lab) => play.source(lab)],
    [
      /^in (\S+), replace (\S+) with (\S+)$/,
      (file, old, text) => void office.write(file, office.read(file).replace(old, text)),
    ],
    [/^(lab\d) is handed out$/, (lab) => handOut(play, lab)],
    [
      /^(\w+) passes the oral exam on (lab\d)$/,
      (who, lab) => play.now(lab, { kind: 'oral', who, outcome: 'passed' }),
    ],
    [/^staff run deadline$/, () => runUnseen('npm run deadline -- --org course --yes')],
    [/^staff type (npm run .*)$/, runUnseen],
    [/^cron runs until (\S+)$/, (day) => mailsUntil(play, day)],
    [
      /^the token (expires|is renewed)$/,
      (what) => {
        world.isTokenExpired = what === 'expires';
      },
    ],
    [/^(\w+) merges the branch of (lab\d)$/, (who, lab) => play.now(lab, { kind: 'merged branch', who })],
    [/^add to (\S+): (.*)$/, (file, row) => void office.write(file, `${office.read(file)}${row}\n`)],
    [/^show (\S+\.csv)$/, (file) => office.read(file).trim()],
    [/^show grades$/, grades],
    [/^show effort$/, () => `runs of the judge: ${judgedCount}, pages pushed: ${world.written.length}`],
    [/^show (\S+) of (\S+)$/, (page, name) => repository(name).pages.get(page) ?? '(no such page)'],
  ];
}

/** Without the progress of grading, which depends on the machine, and without random ids and checksums. */
function steadyLines(output: string): string[] {
  return (
    output
      .replace(/^(\d+\/\d+ {2}lab|\d+ submissions?( to grade| would pass|:)).*\n/gm, '')
      // Unlike most real terms, those of the model have a private course.json.
      .replace(/^Note: this term's rules come from .*\n/gm, '')
      .replace(/(--basis |\b[ad]\d+-)[\w-]+/g, '$1…')
      .replace(/^\n+|\n+$/g, '')
      .split('\n')
  );
}

/** Returns the transcript with today's output. It starts with `default term`, or a line such as `term on github with lab3 lab4`. */
export async function replay(transcript: string): Promise<string> {
  const [header, platform, labs] = required(
    /^(?:default term|term on (\w+) with (.*))$/m.exec(transcript) ?? undefined,
  );
  const play =
    header === 'default term'
      ? new DefaultTerm()
      : new Play({ ...plainTerm(labs.split(' ') as LabId[]), platform: platform as Term['platform'] });
  const actions = actionsOf(play);
  const lines: string[] = [];
  try {
    for (const line of transcript.split('\n').filter((one) => !one.startsWith('|'))) {
      lines.push(line);
      if (line === '' || line === header || line.startsWith('#')) continue;
      const [pattern, action] = actions.find(([one]) => one.test(line)) ?? [];
      if (action === undefined) throw new Error(`Unknown line: ${line}`);
      const output = await action(...(pattern.exec(line).slice(1) as never[]));
      if (typeof output === 'string')
        lines.push(
          ...steadyLines(output.replaceAll(play.office.home, '~')).map((one) => `| ${one}`.trimEnd()),
        );
    }
  } finally {
    play.office.close();
  }
  return lines.join('\n');
}
