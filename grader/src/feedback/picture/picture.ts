/**
 * Turns a run into the one list of rows (`row.ts`) that every report shows. All of this is pure, and also runs in the browser.
 *
 * `select.ts` adds what explains the key steps, while there is room. `groups.ts` joins the steps that got one message. Each group
 * becomes a row, with words from `effects.ts` and `step-text.ts`, and the nodes' values from `lanes.ts`. A row states only what the
 * trace has, and stays true if other rows are left out. `draw/` renders the rows as text or as SVG, and never sees the trace.
 */
import { groupBy, type TraceStep } from 'harness/trace';
import { plainText } from '../../plain-text.ts';
import { effectsToTell, lostBy } from './effects.ts';
import { type Facts, factsOf, isLate, isMadeUp, receivedBy, type Sent } from './facts.ts';
import { type Group, groupsOf } from './groups.ts';
import { formatNodes } from './node-ids.ts';
import { type Arrow, type Picture, type Row, takesPart } from './row.ts';
import { isLost, isOutput, type Run, sendOf } from './run.ts';
import { MAX_ROWS, selectSteps } from './select.ts';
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
  const picture = pictureOf(selectSteps(facts), facts);
  if (picture.nodes.length <= MAX_LANES) return picture;
  const isIn = (node: number | undefined, row: Row): boolean =>
    takesPart(node, row) || row.arrows.some(({ to }) => to === node);
  const isKept = (_: unknown, i: number): boolean => picture.rows.some((row) => isIn(picture.nodes[i], row));
  const rows = picture.rows.map((row) => ({ ...row, lanes: row.lanes.filter(isKept) }));
  return { ...picture, nodes: picture.nodes.filter(isKept), rows };
}

export function wholePicture(run: Run, steps: readonly TraceStep[] = run.trace.steps): Picture {
  return pictureOf(new Set(steps), factsOf(run, 'whole'));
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
  /** By node. A step that has moved up takes its lane along. */
  const latest = new Map<number | undefined, number>();
  const rows = groups.flatMap((group, i): Row[] => {
    const [first] = group;
    for (const { node, step } of group) latest.set(node, step);
    const keys = group.map(facts.keyOf);
    const arrows = arrowsOf(group, shown, facts);
    const row: Row = {
      kind: KINDS[first.event.type] ?? 'local',
      steps: group.map(({ step, node }) => ({ step, node })),
      at: timeOf(group, facts),
      text: oneLine(eventText(first, facts)),
      arrows,
      does: oneLine(doesText(group, isDrawn, facts)),
      note: oneLine(keys.find((key) => key?.note)?.note ?? ''),
      isWrong: keys.some((key) => key?.isWrong),
      lanes: trace.nodes.map(
        (node, k) => lanes.after.get(Math.max(first.step, latest.get(node) ?? 0))?.[k] ?? {},
      ),
      rank: Math.min(...group.map((step) => ranks.get(step) ?? 0)),
    };
    return [row, ...(losses[i] ?? []).map((messages) => lostRow(messages, row))];
  });
  const hasValues = rows.some((row) => row.lanes.some(({ value }) => value !== undefined));
  return {
    nodes: trace.nodes,
    unit: trace.untimed ? 'step' : 'ms',
    needsTimes: rows.filter(({ kind }) => kind === 'timer').length > 1,
    slot: hasValues ? lanes.slot : undefined,
    values: lanes.values,
    rows,
  };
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
  return { ...sender, kind: 'message', steps: [], text, arrows, does, note: '', isWrong: false };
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
  const hasHandler = ['start', 'deliver', 'timer', 'request', 'scenario'].includes(type);
  const isExpected = isBlamed || detail === 'question' || (note && (type === 'timer' || type === 'request'));
  return hasHandler && isExpected ? 'sends nothing' : '';
}

/** Keeps the end of a long text, which names the receivers. */
function oneLine(text: string): string {
  const half = MAX_CHARACTERS / 2;
  const short = text.length > MAX_CHARACTERS ? `${text.slice(0, half)}…${text.slice(-half)}` : text;
  return plainText(short.replace(/[\n\t]/g, ' '));
}
