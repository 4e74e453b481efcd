/**
 * Turns a run into the one list of rows (`row.ts`) that every report shows. All of this is pure, and also runs in the browser.
 *
 * The harness's `evidence/shown.ts` chooses the steps. `groups.ts` joins the steps that got one message. Each group
 * becomes a row, with words from `effects.ts` and `step-text.ts`, and the nodes' values from `lanes.ts`. A row states only what the
 * trace has, and stays true if other rows are left out. `draw/` renders the rows as text or as SVG, and never sees the trace.
 */
import {
  beginsCut,
  cutBehind,
  groupBy,
  isLost,
  MAX_ROWS,
  runsHandler,
  sendOf,
  stepsToShow,
  type TraceStep,
} from 'harness/trace';
import { plainText } from '../../plain-text.ts';
import { effectsToTell, lostBy } from './effects.ts';
import { type Facts, factsOf, isLate, isMadeUp, receivedBy, type Sent } from './facts.ts';
import { changeText, withGaps } from './gaps.ts';
import { type Group, groupsOf } from './groups.ts';
import { formatNodes } from './node-ids.ts';
import type { Arrow, Lane, Picture, Row } from './row.ts';
import { isOutput, type Run } from './run.ts';
import { effectsText, eventText } from './step-text.ts';

/** A message can have thousands. */
const MAX_CHARACTERS = 300;
/** With more nodes, only those that take part get a lane. */
const MAX_LANES = 7;
const KINDS: Partial<Record<TraceStep['event']['type'], Row['kind']>> = {
  deliver: 'message',
  lose: 'message',
  timer: 'timer',
  crash: 'crash',
  network: 'network',
};

/** The key steps, and what explains them. */
export function keyPicture(run: Run): Picture {
  const facts = factsOf(run, 'brief');
  const keys = run.keys.flatMap(({ step }) => facts.numbered(step) ?? []);
  const shown = stepsToShow(keys, run.trace, {
    background: run.background ?? [],
    rowCount: (steps) => rowCountOf(groupsOf(steps, facts), facts),
    hasNote: (step) => Boolean(facts.keyOf(step)?.note),
    isLate: (arrival, among) => isLate(arrival, among, facts),
    standsOut: (step) => facts.lanes.before.has(step) || isMadeUp(step, facts),
  });
  return withGaps(withoutBystanders(pictureOf(shown, facts)));
}

function rowCountOf(groups: readonly Group[], facts: Facts): number {
  const gaps = lanesAround(groups, facts).filter(({ before }, i, all) =>
    before.some((lane, k) => changeText(all[i - 1]?.after[k], lane, facts.lanes.slot) !== ''),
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
  const losses = lossesOf(groups, facts);
  const lost = new Set(losses.flat(2));
  const isDrawn = (message: Sent): boolean =>
    lost.has(message) || message.arrivals.some((one) => shown.has(one));
  const around = lanesAround(groups, facts);
  const cuts = new Map<Row, readonly TraceStep[]>();
  const rows = groups.flatMap((group, i): Row[] => {
    const [first] = group;
    const keys = group.map(facts.keyOf);
    const arrows = arrowsOf(group, shown, facts);
    const { before, after = [] } = around[i] ?? {};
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
      rank: Math.min(...group.map((step) => ranks.get(step) ?? 0)),
    };
    if (facts.detail === 'brief')
      cuts.set(row, cutsShownBy(group, row, losses[i]?.flat() ?? [], isDrawn, facts));
    return [row, ...(losses[i] ?? []).map((messages) => lostRow(messages, row))];
  });
  const hasValues = rows.some((row) => row.lanes.some(({ value }) => value !== undefined));
  return {
    nodes: trace.nodes,
    unit: trace.untimed ? 'step' : 'ms',
    needsTimes: rows.filter(({ kind }) => kind === 'timer').length > 1,
    slot: hasValues ? lanes.slot : undefined,
    values: lanes.values,
    rows: facts.detail === 'brief' ? rows.flatMap((row) => tiedToLoss(row, cuts, facts)) : rows,
  };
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

/** A cut without a note only explains losses. It ranks after the first row with one, so no picture has it alone. */
function tiedToLoss(row: Row, cuts: ReadonlyMap<Row, readonly TraceStep[]>, facts: Facts): readonly Row[] {
  const step = facts.numbered(row.steps[0]?.step);
  if (step === undefined || !beginsCut(step) || row.note !== '') return [row];
  const ranks = [...cuts].filter(([, shown]) => shown.includes(step)).map(([{ rank }]) => rank);
  return ranks.length === 0 ? [] : [{ ...row, rank: Math.max(row.rank, Math.min(...ranks) + 0.5) }];
}

/** When a row begins, or when its noted step happens. A question must not single one out. */
function timeOf(group: Group, { trace, detail, keyOf }: Facts): string {
  const ends =
    detail === 'question' ? [group[0], group.at(-1)] : [group.find((one) => keyOf(one)?.note) ?? group[0]];
  return [...new Set(ends.map((one) => (trace.untimed ? one?.step : one?.time)))].join('–');
}

/** By group: the lost messages that get a row of their own. Without room for that, the row of their sender names them. */
function lossesOf(groups: readonly Group[], facts: Facts): readonly ReturnType<typeof lostBy>[] {
  if (facts.detail === 'question') return [];
  const losses = groups.map((group) => lostBy(group, facts));
  return facts.detail === 'whole' || groups.length + losses.flat().length <= MAX_ROWS ? losses : [];
}

function lostRow(messages: readonly [Sent, ...Sent[]], sender: Row): Row {
  const arrows = messages.flatMap(lostArrows);
  const text = oneLine(messages[0].text);
  const does = arrows.length > 1 ? 'all lost' : 'lost';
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
  };
}

function arrowsOf(group: Group, shown: ReadonlySet<TraceStep>, facts: Facts): readonly Arrow[] {
  const lateSends = group.filter((step) => isLate(step, shown, facts)).map(sendOf);
  const arrows = group.flatMap((step): Arrow[] => {
    const { event, node: to } = step;
    if (!('from' in event) || to === undefined || isMadeUp(step, facts)) return [];
    if (event.type === 'lose') return [{ from: event.from, to, isLost: true }];
    return [{ from: event.from, to, ...(lateSends.includes(event.send) && { since: event.send }) }];
  });
  // Lost copies are drawn once, and only where it is clear whose they are.
  const message = receivedBy(group[0], facts);
  const isFirst = message?.arrivals.find((one) => shown.has(one)) === group[0];
  const hasOneSender = arrows.every(({ from }) => from === message?.step.node);
  return message && isFirst && hasOneSender ? [...arrows, ...lostArrows(message)] : arrows;
}

function lostArrows({ step: { node: from = 0 }, copies, arrivals }: Sent): readonly Arrow[] {
  return groupBy(copies, ({ to }) => `${to}`)
    .filter((same) => same.every(isLost) && !arrivals.some(({ node }) => node === same[0].to))
    .map(([{ to }]) => ({ from, to, isLost: true }));
}

/** It names the nodes, unless all of the row did the same. */
function doesText(group: Group, isDrawn: (message: Sent) => boolean, facts: Facts): string {
  const told = group
    .map((step) => {
      const text = effectsText(step, effectsToTell(step, isDrawn, facts), facts);
      const isLast = step === group.findLast(({ node }) => node === step.node);
      return { node: step.node ?? 0, text: text || (isLast ? silenceText(step, facts) : '') };
    })
    .filter(({ text }) => text !== '');
  const nodeCount = new Set(group.map(({ node }) => node)).size;
  return groupBy(told, ({ text }) => text)
    .map((same) => {
      const nodes = same.map(({ node }) => node);
      return nodes.length >= nodeCount ? same[0].text : `${formatNodes(nodes)}: ${same[0].text}`;
    })
    .join('; ');
}

/** A step without effects may still have changed its state, so it isn't said to do nothing. */
function silenceText(step: TraceStep, { keyOf, detail }: Facts): string {
  const { note, isBlamed, isUnfinished } = keyOf(step) ?? {};
  const { type } = step.event;
  if (type === 'lose') return 'lost';
  if (isUnfinished || step.effects.some(isOutput)) return '';
  const isExpected = isBlamed || detail === 'question' || (note && (type === 'timer' || type === 'request'));
  return runsHandler(step) && isExpected ? 'sends nothing' : '';
}

/** Keeps the end of a long text, which names the receivers. */
function oneLine(text: string): string {
  const half = MAX_CHARACTERS / 2;
  const short = text.length > MAX_CHARACTERS ? `${text.slice(0, half)}…${text.slice(-half)}` : text;
  return plainText(short.replace(/[\n\t]/g, ' '));
}
