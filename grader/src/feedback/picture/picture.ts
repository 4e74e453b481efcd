/**
 * Turns a run into the one list of rows (`row.ts`) that every report shows. All of this is pure, and also runs in the browser.
 *
 * The harness's `evidence/shown.ts` chooses the steps, and `inputs.ts` and `faults.ts` complete them. `groups.ts` joins the steps that got one
 * message. Each group becomes a row, with `arrows.ts`, words from `step-text.ts` and `does-text.ts`, and the nodes' values from
 * `lanes.ts`. `draw/` renders all rows as text or as SVG, and never sees the trace.
 */
import {
  beginsCut,
  cutBehind,
  groupsOf as groupsBy,
  isLost,
  MAX_ROWS,
  stepsToShow,
  type TraceStep,
} from 'harness/trace';
import { arrowsOf, lostArrows } from './arrows.ts';
import { doesText } from './does-text.ts';
import { effectsToTell, lostBy } from './effects.ts';
import { type Facts, factsOf, isLate, receivedBy, type Sent } from './facts.ts';
import { missedIn } from './faults.ts';
import { changeText, withGaps } from './gaps.ts';
import { type Group, groupsOf } from './groups.ts';
import { countedInputs, inputsToDraw } from './inputs.ts';
import { formatIds } from './node-ids.ts';
import { rolesOf } from './roles.ts';
import { withFaults } from './room.ts';
import { type Lane, type Picture, type Row, rowsByStep } from './row.ts';
import type { Run } from './run.ts';
import { eventText, oneLine } from './step-text.ts';

/** With more nodes, only those that take part get a lane. */
const MAX_LANES = 7;
/** In ms. */
const LONG_TIME = 1000;
const KINDS: Partial<Record<TraceStep['event']['type'], Row['kind']>> = {
  deliver: 'message',
  lose: 'message',
  timer: 'timer',
  crash: 'crash',
  network: 'network',
};

/** The key steps, what explains them, the faults, and what the failing node received in between. */
export function keyPicture(run: Run): Picture {
  const facts = factsOf(run, 'brief');
  const keys = run.keys.flatMap(({ step }) => facts.numbered(step) ?? []);
  const story = run.trace.steps.filter(({ step }) => step <= (run.storyEnd ?? step));
  const shown = stepsToShow(
    keys,
    { ...run.trace, steps: story },
    {
      background: run.background ?? [],
      rowCount: (steps) => rowCountOf(groupsOf(steps, facts), facts),
      hasNote: (step) => Boolean(facts.keyOf(step)?.note),
      isLate: (arrival, among) => isLate(arrival, among, facts),
      standsOut: (step) => facts.lanes.turns.has(step) || facts.madeUp.has(step),
    },
  );
  return withFaults([...shown], facts, shortPicture);
}

/** These steps, and what the failing node received in between. Gaps count the `restarts` that aren't among them. */
export function shortPicture(
  shown: readonly TraceStep[],
  facts: Facts,
  restarts: readonly TraceStep[] = [],
): Picture {
  const { rows } = pictureOf(new Set(shown), facts);
  const indexes = rowsByStep(rows);
  const drawn = shown.filter(({ step }) => indexes.has(step));
  const picture = withoutBystanders(pictureOf(new Set([...drawn, ...inputsToDraw(rows, facts)]), facts));
  return withGaps(
    { ...picture, background: facts.background },
    countedInputs(picture.rows, facts),
    restarts.filter((one) => !shown.includes(one)),
  );
}

function rowCountOf(groups: readonly Group[], facts: Facts): number {
  const gaps = lanesAround(groups, facts).filter(({ before }, i, all) =>
    before.some((lane, k) => changeText(all[i - 1]?.after[k], lane, facts.trace.logWords) !== ''),
  );
  return groups.length + gaps.length + groups.flatMap((group) => lostBy(group, facts)).length;
}

/** The lanes before and after the steps of each group. A step that has moved up takes its lane along. */
function lanesAround(
  groups: readonly Group[],
  { trace: { nodes }, lanes }: Facts,
): readonly Record<'before' | 'after', readonly Lane[]>[] {
  const latest = new Map<number | undefined, number>();
  return groups.map((group) => {
    for (const { node, step } of group) latest.set(node, step);
    const after = nodes.map(
      (node, k) => lanes.after.get(Math.max(group[0].step, latest.get(node) ?? 0))?.[k] ?? {},
    );
    const before = after.map((lane, k) => {
      const own = group.filter(({ node }) => node === nodes[k]);
      return own.map((step) => lanes.before.get(step)).find(Boolean) ?? lane;
    });
    return { before, after };
  });
}

function withoutBystanders(picture: Picture): Picture {
  if (picture.nodes.length <= MAX_LANES) return picture;
  const isIn = (node: number | undefined, row: Row): boolean =>
    row.steps.some((one) => one.node === node) ||
    row.arrows.some(({ from, to }) => from === node || to === node);
  const isKept = (_: unknown, i: number): boolean => picture.rows.some((row) => isIn(picture.nodes[i], row));
  const rows = picture.rows.map((row) => ({
    ...row,
    lanes: row.lanes.filter(isKept),
    lanesBefore: row.lanesBefore?.filter(isKept),
  }));
  return { ...picture, nodes: picture.nodes.filter(isKept), rows };
}

export function wholePicture(run: Run, steps: readonly TraceStep[] = run.trace.steps): Picture {
  return withGaps(pictureOf(new Set(steps), factsOf(run, 'whole')));
}

/** Only the key steps, with all that they sent. A stored question has its own `groups`. */
export function questionPicture(run: Run, groups?: readonly Group[]): Picture {
  const facts = factsOf(run, 'question');
  const steps = groups?.flat() ?? run.keys.flatMap(({ step }) => facts.numbered(step) ?? []);
  return pictureOf(new Set(steps), facts, groups);
}

function pictureOf(shown: ReadonlySet<TraceStep>, facts: Facts, groups = groupsOf(shown, facts)): Picture {
  const { trace, lanes } = facts;
  const ranks = new Map([...shown].map((step, i) => [step, i]));
  const losses = lossesOf(groups, shown, facts);
  const lost = new Set(losses.flat(2));
  const isDrawn = (message: Sent): boolean =>
    lost.has(message) || message.arrivals.some((one) => shown.has(one));
  const around = lanesAround(groups, facts);
  const cuts: TraceStep[] = [];
  const rows = groups.flatMap((group, i): Row[] => {
    const [first] = group;
    const keys = group.map(facts.keyOf);
    const arrows = arrowsOf(group, shown, facts);
    const { before, after = [] } = around[i] ?? {};
    const renewers = group.flatMap((step) => (lanes.renewals.has(step) ? (step.node ?? []) : []));
    const row: Row = {
      kind: KINDS[first.event.type] ?? 'local',
      steps: group.map(({ step, node }) => ({ step, node })),
      at: timeOf(group, facts),
      text: oneLine(eventText(first, facts)),
      arrows,
      does: oneLine(doesText(group, isDrawn, facts)),
      note: oneLine(keys.find((key) => key?.note)?.note ?? ''),
      isWrong: keys.some((key) => key?.isWrong),
      lanes: after,
      lanesBefore: facts.detail === 'question' ? undefined : before,
      ...(renewers.length > 0 && facts.detail !== 'question' && { renewers }),
      rank: Math.min(...group.map((step) => ranks.get(step) ?? 0)),
    };
    if (facts.detail === 'brief')
      cuts.push(...cutsShownBy(group, row, losses[i]?.flat() ?? [], isDrawn, facts));
    return [row, ...(losses[i] ?? []).map((messages) => lostRow(messages, row))];
  });
  const hasValues = rows.some((row) => row.lanes.some(({ value }) => value !== undefined));
  const roles = rolesOf(shown, facts.roles);
  return {
    nodes: trace.nodes,
    ...(roles && { roles }),
    unit: trace.untimed ? 'step' : 'ms',
    needsTimes: needsTimes(rows, facts),
    slot: hasValues ? lanes.slot : undefined,
    ...(hasValues && { words: trace.logWords }),
    values: lanes.values,
    rows: facts.detail === 'brief' ? rows.filter((row) => !isIdleCut(row, cuts, facts)) : rows,
  };
}

/** Times matter if a timer is marked, or if the rows span a long time. */
function needsTimes(rows: readonly Row[], { numbered }: Facts): boolean {
  const times = rows.flatMap(({ steps }) => numbered(steps[0]?.step)?.time ?? []);
  const span = (times.at(-1) ?? 0) - (times[0] ?? 0);
  return span >= LONG_TIME || rows.some(({ kind, note }) => kind === 'timer' && note !== '');
}

/** The cuts behind the losses that a group shows: in its words, as crosses, or in the rows of its `lost` messages. */
function cutsShownBy(
  group: Group,
  row: Row,
  lost: readonly Sent[],
  isDrawn: (message: Sent) => boolean,
  facts: Facts,
): readonly TraceStep[] {
  const told = group.map((step) => ({ step, copies: effectsToTell(step, isDrawn, facts) }));
  const crossed = row.arrows.some((one) => one.isLost) ? receivedBy(group[0], facts) : undefined;
  return [...told, ...lost, ...(crossed ? [crossed] : [])].flatMap(({ step, copies }) =>
    copies.flatMap((one) => cutBehind(one, step, facts.trace) ?? []),
  );
}

/** A cut without a note only explains losses, so it is drawn only with one. */
function isIdleCut({ steps, note }: Row, cutsWithLoss: readonly TraceStep[], facts: Facts): boolean {
  const step = facts.numbered(steps[0]?.step);
  return step !== undefined && beginsCut(step) && note === '' && !cutsWithLoss.includes(step);
}

/** When a row begins, or when its noted step happens. A question must not single one out. */
function timeOf(group: Group, { trace, detail, keyOf }: Facts): string {
  const ends =
    detail === 'question' ? [group[0], group.at(-1)] : [group.find((one) => keyOf(one)?.note) ?? group[0]];
  return [...new Set(ends.map((one) => (trace.untimed ? one?.step : one?.time)))].join('–');
}

/** By group: the lost messages that get a row of their own. Without room for that, the row of their sender names them, unless a stalled node missed them. */
function lossesOf(
  groups: readonly Group[],
  shown: ReadonlySet<TraceStep>,
  facts: Facts,
): readonly ReturnType<typeof lostBy>[] {
  if (facts.detail === 'question') return [];
  const losses = groups.map((group) => lostBy(group, facts));
  if (facts.detail === 'whole') return losses;
  const hasRoom = groups.length + losses.flat().length <= MAX_ROWS;
  // The row of an arrival has crosses for the other copies, but the sender's own lane has no place for one.
  const hasCrosses = (message: Sent): boolean =>
    lostArrows(message).every(({ from, to }) => from !== to) &&
    groups.some(
      (group) =>
        receivedBy(group[0], facts) === message && arrowsOf(group, shown, facts).some((one) => one.isLost),
    );
  return groups.map((group, i) => {
    const lost = (hasRoom && losses[i]) || [];
    const missed = missedIn(group, facts).filter(
      (one) => lostArrows(one).length > 0 && !lost.flat().includes(one) && !hasCrosses(one),
    );
    return [...lost, ...groupsBy(missed, ({ text }) => text)];
  });
}

function lostRow(messages: readonly [Sent, ...Sent[]], sender: Row): Row {
  const arrows = messages.flatMap(lostArrows);
  const text = oneLine(messages[0].text);
  const isPartly = messages.some(({ copies }) => !copies.every(isLost));
  const receivers = formatIds([...new Set(arrows.map(({ to }) => to))], []);
  const does = isPartly ? `lost to ${receivers}` : arrows.length > 1 ? 'all lost' : 'lost';
  return {
    ...sender,
    kind: 'message',
    steps: [],
    text,
    arrows,
    does,
    note: '',
    isWrong: false,
    lanesBefore: sender.lanes,
    renewers: undefined,
  };
}
