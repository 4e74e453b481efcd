import { dayCount, localTime, plainTime } from '../gradebook/policy/dates.ts';
import type { Release } from '../gradebook/releases.ts';
import { changesSince, formatScore } from '../gradebook/score.ts';
import type { LabEntry, StudentEntry, StudentLab, Term } from '../gradebook/term.ts';
import { forStudent, revealed } from '../judging/audience.ts';
import type { CheckResult } from '../judging/schema.ts';
import { counted } from '../plain-text.ts';
import { escapeInline, markdown } from '../reports/formats/markdown.ts';
import { diagramSvg } from '../viewer/diagram/index.ts';
import { messageLabels, messagesIn } from '../viewer/message-labels.ts';

const INTRODUCTION = `# Feedback

Staff publish your results on this branch. Don't change it: your changes would be overwritten. Pushing to it doesn't submit anything.
`;

/** The pages for one repository, by path. Empty if nothing is released, or if staff still have to settle or release something. */
export function feedbackPages(
  term: Term,
  labs: readonly string[],
  owner: string,
  repositoryUrl: string,
): ReadonlyMap<string, string> {
  const pages = new Map<string, string>();
  const links: string[] = [];
  for (const lab of term.labs.filter(({ id }) => labs.includes(id))) {
    const work = lab.owners.find((one) => one.work.owner === owner);
    const members = work?.members ?? [];
    const released = members.flatMap((student) => releasedLab(student, lab.id) ?? []);
    if (released.length === 0) continue;
    // All members read the page, so it waits until no one is held back. Until then, the old pages stay.
    if (released.length < members.length || !released.every(isCurrent)) return new Map();
    for (const [path, text] of labPages(term, lab, released, repositoryUrl)) pages.set(path, text);
    links.push(`- [${escapeInline(titleOf(lab))}](${lab.id}.md)`);
  }
  const student = personalReader(term, labs, owner);
  if (student !== undefined) {
    const all = student.labs.flatMap(({ standing }) => releasedLab(student, standing.lab) ?? []);
    if (!all.every(isCurrent)) return new Map();
    const text = personalPage(term, student);
    if (text !== undefined) {
      pages.set('scores.md', text);
      links.push('- [All scores and slip days](scores.md)');
    }
  }
  if (pages.size > 0) pages.set('README.md', `${INTRODUCTION}\n${links.join('\n')}\n`);
  return pages;
}

interface ReleasedLab {
  readonly student: StudentEntry;
  readonly lab: StudentLab;
  readonly release: Release;
}

function releasedLab(student: StudentEntry, id: string): ReleasedLab | undefined {
  const lab = student.labs.find(({ standing }) => standing.lab === id);
  return lab?.release === undefined ? undefined : { student, lab, release: lab.release };
}

/** Whether the student's current score is the released one. Anything newer must not be published. */
function isCurrent({ student, lab, release }: ReleasedLab): boolean {
  return lab.blockers.length === 0 && changesSince(release, student.student.login, lab.standing).length === 0;
}

/** The result of a lab, for all members of a group: nothing on it may depend on the slip days or extensions of one of them. */
function labPages(
  { book }: Term,
  lab: LabEntry,
  released: readonly ReleasedLab[],
  repositoryUrl: string,
): ReadonlyMap<string, string> {
  const pages = new Map<string, string>();
  // An extension can make a later submission count for one member.
  const [first] = [...released].sort((a, b) => compareTimes(a.lab, b.lab));
  const submission = first?.lab.standing.counted.submission;
  const due = `Due ${plainTime(lab.deadline)}.`;
  const at = submission?.at;
  // In a group, an extension can make it late for some members only.
  const days = lab.work === 'individual' ? (first?.lab.standing.daysLate ?? 0) : 0;
  const late = days === 0 ? '' : `, ${dayCount(days)} late`;
  const submitted =
    at === undefined
      ? 'Not submitted.'
      : `Submitted ${localTime(at, book.course.timeZone)}${late}, commit ${submission?.first.commit.slice(0, 12)}.`;
  const lines = [`# ${escapeInline(titleOf(lab))}`, '', `${due} ${submitted}`];
  const graded = first?.lab.graded;
  if (graded !== undefined) {
    const isRevealed = released.some(({ release }) => release.reveal);
    const result = isRevealed ? revealed(graded.load()) : forStudent(graded.load());
    const after = (check: CheckResult) => {
      const picture = pictureOf(lab, check);
      const path = `pictures/${lab.id}/${check.id}.svg`;
      if (picture !== undefined) pages.set(path, picture);
      const shown = picture === undefined ? '' : `\n\n![The run in which it failed](${path})`;
      const query = new URLSearchParams({ template: 'regrade.yml', lab: lab.id, check: check.id });
      const link = `[Ask for a regrade](${repositoryUrl}/issues/new?${query})`;
      return check.hidden && picture === undefined ? ` ${link}` : `${shown}\n\n${link}`;
    };
    lines.push('', markdown([result], { hasTitle: true, after }).trimEnd());
  }
  const changes = released.map(({ student }) => changesOf(book.releases, lab.id, student.student.login));
  const [common = []] = changes;
  if (common.length > 0 && changes.every((own) => own.join() === common.join()))
    lines.push('', '## Changes since the first release', '', ...common.map((line) => `- ${line}`));
  pages.set(`${lab.id}.md`, `${lines.join('\n')}\n`);
  return pages;
}

function pictureOf(lab: LabEntry, { failure }: CheckResult): string | undefined {
  const { trace, firstViolation: wrong } = failure?.run ?? {};
  if (trace === undefined) return undefined;
  return diagramSvg({ trace, wrong, labels: messageLabels(lab, messagesIn(trace)) });
}

/** How a student's released score changed, one line for each later release. */
function changesOf(releases: readonly Release[], lab: string, login: string): readonly string[] {
  const scores = releases.flatMap((release) => {
    const score = release.lab === lab ? release.scores?.[login.toLowerCase()] : undefined;
    return score === undefined ? [] : [{ at: release.at, text: formatScore(score) }];
  });
  return scores.flatMap(({ at, text }, i) => {
    const before = scores[i - 1]?.text;
    return before === undefined || before === text ? [] : [`${at.slice(0, 10)}: ${before} → ${text}`];
  });
}

/** The only reader of a repository, if its pages may contain personal data. It is the one for their first individual lab. */
function personalReader(term: Term, labs: readonly string[], owner: string): StudentEntry | undefined {
  const own = term.labs.find(({ work }) => work === 'individual');
  if (own === undefined || !labs.includes(own.id)) return undefined;
  return term.students.find(({ student }) => student.login === owner);
}

/** All released scores of a student, with slip days and adjustments. */
function personalPage({ book }: Term, student: StudentEntry): string | undefined {
  const { course, releases } = book;
  const released = student.labs.filter(({ release }) => release !== undefined);
  if (released.length === 0) return undefined;
  const { free } = course.slipDays;
  const rows = released.map(({ standing, release }) => {
    const { lab, daysLate, line, adjustment } = standing;
    const score = release?.scores?.[student.student.login.toLowerCase()];
    const charged = line.ledger.days === 0 ? '' : `${line.ledger.free} free, ${line.ledger.extra} extra`;
    const reasons = adjustment.rows
      .filter(({ kind }) => kind === 'points')
      .map(({ value, reason }) => `${Number(value) > 0 ? '+' : ''}${value}: ${escapeInline(reason)}`);
    const cells = [
      `Lab ${lab.slice(3)}`,
      score === undefined ? '' : formatScore(score),
      daysLate === 0 ? 'on time' : `${dayCount(daysLate)} late`,
      charged,
      reasons.join('; '),
    ];
    return `| ${cells.join(' | ')} |`;
  });
  const used = released.reduce((days, { standing }) => days + standing.line.ledger.free, 0);
  const changes = released.flatMap(({ standing: { lab } }) =>
    changesOf(releases, lab, student.student.login).map((line) => `- Lab ${lab.slice(3)}, ${line}`),
  );
  return `${[
    '# All scores and slip days',
    '',
    `${used} of ${counted(free, 'free slip day')} used in the labs below.`,
    '',
    '| Lab | Score | Submitted | Slip days | Adjustments |',
    '| --- | --- | --- | --- | --- |',
    ...rows,
    ...(changes.length === 0 ? [] : ['', '## Changes since the first release', '', ...changes]),
  ].join('\n')}\n`;
}

function compareTimes(a: StudentLab, b: StudentLab): number {
  const timeOf = ({ standing }: StudentLab) =>
    standing.counted.submission?.at?.epochMilliseconds ?? Number.POSITIVE_INFINITY;
  return timeOf(a) - timeOf(b);
}

function titleOf({ id, title }: LabEntry): string {
  return `Lab ${id.slice(3)}: ${title}`;
}
