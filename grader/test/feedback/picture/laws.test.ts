import { Chalk } from 'chalk';
import fc from 'fast-check';
import { happenedBefore } from 'harness/trace';
import stringWidth from 'string-width';
import { expect, it } from 'vitest';
import { LINE, layOut } from '../../../src/feedback/picture/draw/layout.ts';
import { widthOf } from '../../../src/feedback/picture/draw/measure.ts';
import { laneEnds, spansOf } from '../../../src/feedback/picture/draw/stacked-texts.ts';
import { pictureLines } from '../../../src/feedback/picture/draw/text.ts';
import { keyPicture, wholePicture } from '../../../src/feedback/picture/picture.ts';
import { rowsByStep } from '../../../src/feedback/picture/row.ts';
import { pictureSvg } from '../../../src/feedback/viewer/export/svg.tsx';
import { runs } from './random-runs.ts';

const cases = fc
  .sample(runs, { seed: 1, numRuns: 15 })
  .flatMap((run) =>
    [wholePicture(run), keyPicture(run), keyPicture({ ...run, inbox: { node: 0, counts: [] } })].map(
      (picture) => ({ ...run, picture }),
    ),
  );
const linesOf = (picture, width) => pictureLines(picture, { width, colour: new Chalk({ level: 0 }) });

it('shows each key step once, and says what a blamed one did', () => {
  fc.assert(
    fc.property(runs, (run) => {
      const { rows } = keyPicture(run);
      for (const { step, isBlamed } of run.keys) {
        const own = rows.filter(({ steps }) => steps.some((one) => one.step === step));
        const { event, effects } = run.trace.steps[step - 1];
        expect(own).toHaveLength(1);
        if (isBlamed && event.type !== 'crash')
          expect(own[0].does).toContain(effects[0] ? run.format(effects[0].message) : 'sends nothing');
      }
    }),
    { seed: 2, numRuns: 40 },
  );
});

it('never shows a step above one of its causes', () => {
  for (const { trace, picture } of cases) {
    const order = picture.rows.flatMap(({ steps }) => steps.map(({ step }) => trace.steps[step - 1]));
    expect(
      order.filter((one, i) => order.slice(i + 1).some((later) => happenedBefore(later, one, trace))),
    ).toEqual([]);
  }
});

it('has an arrow for each delivery, and a cross only for a loss', () => {
  for (const { trace, picture, format } of cases)
    for (const { steps, arrows, text } of picture.rows) {
      const got = steps.map(({ step }) => trace.steps[step - 1]).filter(({ event }) => event.message);
      expect(arrows.filter(({ isLost }) => !isLost).map(({ from, to }) => [from, to, text])).toEqual(
        got.map(({ node, event }) => [event.from, node, format(event.message)]),
      );
      for (const { from, to } of arrows.filter(({ isLost }) => isLost)) {
        const senders = trace.steps.filter(
          ({ step, node }) => node === from && step === (got[0]?.event.send ?? step),
        );
        expect(senders.some(({ effects }) => effects[to]?.fate === 'lost')).toBe(true);
      }
    }
});

it('draws an arrow that arrived up to its lane, as text and as SVG', () => {
  for (const { picture } of cases) {
    const lines = linesOf({ ...picture, needsTimes: false }, 500).slice(1);
    const layout = layOut(picture, 1100);
    const heads = [...pictureSvg(picture).matchAll(/translate\((\S+) (\S+)\) rotate/g)];
    for (const { row, index, y, lanes } of layout.rows)
      for (const { from, to } of row.arrows.filter((one) => !one.isLost && one.from !== one.to)) {
        const start = 5 * to + (from < to ? 1 : 2);
        expect(lines[index].slice(start, start + 2)).toBe(from < to ? '▶●' : '●◀');
        const [, headX, headY] = heads.shift().map(Number);
        expect([Math.abs(headX - layout.xOf(to)), headY]).toEqual([
          lanes[to].badge ? layout.badgeWidth / 2 + 1 : 7,
          y,
        ]);
      }
  }
});

it("shows a node's last vote, and none from before a crash", () => {
  for (const { trace, picture } of cases) {
    const indexes = rowsByStep(picture.rows);
    for (const { step, node } of trace.steps.filter((one) => indexes.has(one.step))) {
      const row = picture.rows[indexes.get(step)];
      const end = row.steps.findLast((one) => one.node === node).step;
      const last = trace.steps
        .slice(0, end)
        .findLast(
          (one) => one.node === node && (one.event.type === 'crash' || one.logRange[0] < one.logRange[1]),
        );
      const [vote] = trace.logChanges.slice(...(last?.logRange ?? [0, 0]));
      expect(row.lanes[node].value).toBe(vote?.entry.text);
    }
  }
});

it('gives each value one color, which begins with its text', () => {
  for (const { picture } of cases) {
    const uses = [
      ...pictureSvg(picture).matchAll(
        /class="(?:badge )?c(\d)">(?:<rect[^>]*><\/rect><text[^>]*>)?&quot;(\w+)/g,
      ),
    ];
    expect(uses.filter(([, color, text]) => picture.values[color] !== `"${text}"`)).toEqual([]);
    const { rows } = layOut(picture, 1100);
    const begun = rows.flatMap(({ lanes }, i) =>
      lanes.filter(({ value }, k) => value && value !== rows[i - 1]?.lanes[k].value),
    );
    expect(begun.map(({ badge }) => badge)).toEqual(begun.map(({ value }) => [value]));
    expect(uses.length).toBeGreaterThanOrEqual(begun.length);
  }
});

it('keeps every word within the terminal, and never looks like a line of code', () => {
  for (const [i, { picture }] of cases.entries()) {
    const width = 60 + (i % 41);
    const lines = linesOf(picture, width);
    expect(lines.filter((line) => stringWidth(line) > width || /^ *\d+ +│/.test(line))).toEqual([]);
    const words = picture.rows.flatMap(({ text, does, note }) => `${text} ${does} ${note}`.split(' '));
    expect(words.filter((word) => !lines.some((line) => line.includes(word)))).toEqual([]);
  }
});

it('keeps the lanes and all texts of a stacked picture within its width, and no text is level with an arrow', () => {
  for (const [i, { picture }] of cases.entries()) {
    const width = 320 + (i % 300);
    const { rows, xOf, badgeWidth, timeEnd } = layOut(picture, width, 'stacked');
    for (const node of picture.nodes)
      expect(Math.min(xOf(node), width - xOf(node))).toBeGreaterThanOrEqual(badgeWidth / 2);
    for (const { row, y, text, textY, remarks, remarksY } of rows) {
      const lines = [...text, ...remarks.map(({ does, note }) => does + note)];
      expect(lines.filter((line) => timeEnd + widthOf(line) > width)).toEqual([]);
      if (row.arrows.length === 0) continue;
      expect(y - textY).toBeGreaterThan((LINE * text.length) / 2);
      expect(Math.abs(y - remarksY)).toBeGreaterThan((LINE * remarks.length) / 2);
    }
  }
});

it('puts what one node does at its lane in a stacked picture, and draws no lane through a text', () => {
  for (const [i, { picture }] of cases.entries()) {
    const layout = layOut(picture, 320 + (i % 300), 'stacked');
    const isAt = (node) => (span) => Math.abs(layout.xOf(node) - span.middle) <= span.width / 2;
    for (const placed of layout.rows) {
      const { text, remarks } = spansOf(layout, placed);
      const [actor, other] = new Set(placed.row.steps.map(({ node }) => node));
      if (actor !== undefined && other === undefined) {
        const own = placed.row.arrows.length === 0 ? [...text, ...remarks] : remarks;
        expect(own.filter(isAt(actor))).toEqual(own);
        if (placed.remarks[0]?.does) expect(placed.remarks[0].does).toMatch(`node ${actor}:`);
      }
      for (const node of picture.nodes) {
        const [from, to] = laneEnds(layout, placed, node);
        if (text.some(isAt(node))) expect(from).toBeGreaterThan(placed.textY);
        if (remarks.some(isAt(node))) expect(to).toBeLessThan(placed.remarksY);
      }
    }
  }
});
