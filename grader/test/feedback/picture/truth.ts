/** What a picture states, compared with the whole run. Each law returns what breaks it. */
import { beginsCut, cutBehind, isCrashOrRestart, type Trace } from 'harness/trace';
import type { Picture } from '../../../src/feedback/picture/row.ts';

export function downNodesDrawnAsUp({ rows, nodes }: Picture, trace: Trace): number[] {
  return nodes.filter((node, i) =>
    rows.some(({ steps, lanes }) => {
      const end = (steps.findLast((one) => one.node === node) ?? steps[0])?.step ?? 0;
      const last = trace.steps.findLast((one) => one.node === node && one.step <= end);
      return last?.event.type === 'crash' && !lanes[i].isDown;
    }),
  );
}

export function cutsWithoutShownLoss({ rows }: Picture, trace: Trace): string[] {
  return rows.flatMap(({ steps, text }, i) => {
    const cut = trace.steps.find(({ step }) => step === steps[0]?.step);
    if (cut === undefined || !beginsCut(cut)) return [];
    const isShown = (sender, { to }) =>
      rows
        .slice(i + 1)
        .some(
          (row) =>
            row.arrows.some((one) => one.isLost && one.from === sender.node && one.to === to) ||
            (row.steps.some(({ step }) => step === sender.step) && row.does.includes('(lost')),
        );
    const hasLoss = trace.steps.some((sender) =>
      sender.effects.some((one) => isShown(sender, one) && cutBehind(one, sender, trace) === cut),
    );
    return hasLoss ? [] : text;
  });
}

export function namedNodesNotDrawn({ rows }: Picture, sentence: string): string[] {
  const named = [...sentence.matchAll(/\bnodes? (\d+(?:(?:, | and )\d+)*)/gi)].flatMap(([, ids]) =>
    ids.split(/\D+/),
  );
  const drawn = rows.flatMap(({ steps, arrows, does }) => [
    // Lab 3's indications are about nodes: suspect(id: 4).
    ...[...does.matchAll(/\(id: (\d+)/g)].map(([, id]) => Number(id)),
    ...steps.map(({ node }) => node),
    ...arrows.flatMap(({ from, to }) => [from, to]),
  ]);
  return named.filter((node) => !drawn.includes(Number(node))).map((node) => `${node}: ${sentence}`);
}

/** Above each step of a node, the picture must have told all its earlier restarts and no later one. A drawn restart has its crash. */
export function untoldFaults({ rows, nodes }: Picture, trace: Trace): string[] {
  const drawn = rows.flatMap(({ steps }) => steps.map(({ step }) => step));
  return nodes.flatMap((node) => {
    const own = trace.steps.filter((one) => one.node === node);
    const faults = own.filter(isCrashOrRestart);
    const restarts = faults.filter(({ event }) => event.type === 'start').map(({ step }) => step);
    const problems = faults
      .filter(
        ({ step }, i) =>
          restarts.includes(step) && drawn.includes(step) && !drawn.includes(faults[i - 1].step),
      )
      .map(({ step }) => `restart ${step} has no crash`);
    let toldCount = 0;
    for (const { kind, steps, does } of rows) {
      for (const [, ids, count = 1] of kind === 'gap'
        ? does.matchAll(/nodes? ([^:;]+): restarted(?: (\d+) times)?/g)
        : [])
        if (idsIn(ids).includes(node)) toldCount += Number(count);
      for (const { step } of steps.filter((one) => one.node === node)) {
        if (restarts.includes(step)) toldCount++;
        const count = restarts.filter((one) => one <= step).length;
        if (toldCount !== count) problems.push(`step ${step} follows ${count} restarts, not ${toldCount}`);
      }
    }
    return problems;
  });
}

/** Reads `0 and 2–4`. */
function idsIn(text: string): number[] {
  return [...text.matchAll(/(\d+)(?:–(\d+))?/g)].flatMap(([, first, last = first]) =>
    Array.from({ length: Number(last) - Number(first) + 1 }, (_, i) => Number(first) + i),
  );
}
