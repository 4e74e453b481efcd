/** What a picture states, compared with the whole run. Each law returns what breaks it. */
import { beginsCut, cutBehind, type Trace } from 'harness/trace';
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
