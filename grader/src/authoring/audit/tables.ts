import type { Outcome } from 'harness/runtime';
import { formatCount } from '../../plain-text.ts';
import { type Terminal, table } from '../../terminal-text.ts';
import type { Audited } from './audit.ts';

/** Such as `60 (91 before the limit)`, or `≤ 97` if some checks were skipped. */
function formatPoints(one: Audited): string {
  return one.isPartial ? `≤ ${one.points}` : `${one.points}${beforeLimit(one)}`;
}

function beforeLimit({ points, pointsBeforeLimit }: Audited): string {
  return pointsBeforeLimit > points ? ` (${pointsBeforeLimit} before the limit)` : '';
}

/** One line for each implementation. */
export function pointsTable(audited: readonly Audited[]): string {
  return table(
    audited.map((one) => [
      one.name,
      one.points,
      one.isPartial ? 'points at most' : `points${beforeLimit(one)}`,
      [one.class, one.title].filter(Boolean).join(': '),
    ]),
  );
}

/** The points of an implementation, and a line for each check that found something. */
export function formatFindings(one: Audited): string {
  const lines = [...one.outcomes.values()].flatMap(formatOutcome);
  return [`${one.name} (${one.class ?? one.kind}): ${formatPoints(one)}`, ...lines].join('\n  ');
}

function formatOutcome({ id, verdict, failure, reason, wrongSteps = [] }: Outcome): string[] {
  if (verdict === 'inconclusive') return [`? ${id}: ${reason}`];
  return (failure === undefined ? wrongSteps : [failure]).map(
    ({ guarantee, requirement, run, kind, message }) => {
      const about = [guarantee?.id, requirement ?? run?.firstViolation?.requirement]
        .filter(Boolean)
        .join(', ');
      return `${verdict === 'fail' ? '✗' : '·'} ${id} [${about || kind}] ${message.split('\n')[0]}`;
    },
  );
}

/** How many implementations each class has, and how many unsafe ones the public checks show. */
export function classSummary(audited: readonly Audited[]): string[] {
  const classes = audited.flatMap((one) => one.class ?? []).sort();
  if (classes.length === 0) return [];
  const counts = [...new Set(classes)].map(
    (name) => `${classes.filter((one) => one === name).length} ${name}`,
  );
  const unsafe = audited.filter((one) => one.class === 'unsafe');
  const shown = unsafe.filter(({ shownBy }) => shownBy !== undefined);
  return [
    `classes: ${counts.join(', ')}`,
    ...(unsafe.length === 0
      ? []
      : [
          `public checks show a broken safety guarantee for ${shown.length} of the ${unsafe.length} unsafe ones`,
        ]),
  ];
}

/** One line per mutant: the check that catches it, and its cost. */
export function mutantTable(mutants: readonly Audited[], { colour }: Terminal): string {
  const hasClasses = mutants.some((one) => one.class !== undefined);
  const head = ['mutant', ...(hasClasses ? ['class', 'points'] : []), 'caught by', 'where', 'runs', 'ms'].map(
    (title) => colour.bold(title),
  );
  const rows = mutants.map((one) => {
    const { name, caught, publicCatch } = one;
    const start = hasClasses ? [name, one.class ?? '', formatPoints(one)] : [name];
    if (caught === undefined) return [...start, colour.red('not caught')];
    const { check, outcome } = caught;
    const also = publicCatch === undefined ? '' : `, and public (${publicCatch})`;
    const where = check.hidden ? `hidden${also}` : 'public';
    return [...start, check.id, where, outcome.runs, outcome.ms];
  });
  return table([head, ...rows]);
}

export function mutantSummary(mutants: readonly Audited[]): string {
  const caught = mutants.flatMap((one) => one.caught ?? []);
  const publicCount = mutants.filter(({ publicCatch }) => publicCatch !== undefined).length;
  return `${caught.length} of ${formatCount(mutants.length, 'mutant')} caught, ${publicCount} of them by public checks`;
}
