import fc from 'fast-check';
import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { expect, it } from 'vitest';
import { layOut } from '../../../src/feedback/picture/draw/layout.ts';
import { Legend } from '../../../src/feedback/picture/draw/legend.tsx';
import { PictureView } from '../../../src/feedback/picture/draw/picture-view.tsx';
import { keyPicture, wholePicture } from '../../../src/feedback/picture/picture.ts';
import { ExplanationView } from '../../../src/feedback/viewer/explanation/explanation-view.tsx';
import { runs } from './random-runs.ts';

const render = (view, picture) => renderToString(h(view, { layout: layOut(picture, 1100) }));
const entriesOf = (picture) =>
  [...render(Legend, picture).matchAll(/<li>(.*?)<\/svg>(.*?)<\/li>/g)].map(([, svg, text]) => ({
    svg,
    text,
  }));
const numbersOf = (svg, pattern) => [...svg.matchAll(pattern)].map((match) => match.slice(1).map(Number));
const shaftsOf = (svg) => numbersOf(svg, /"arrow"><path class="shaft" d="M\S+ ([-\d.]+)[^"]* ([-\d.]+)"/g);

/** A ring can lie below a mark or a box. */
function hasVisibleRing(svg) {
  const covers = [
    ...numbersOf(svg, /class="mark [^"]*" d="M(\S+) ([-\d.]+)/g),
    ...numbersOf(svg, /"badge [^"]*"><rect x="(\S+)" y="(\S+)" width="(\S+)" height="(\S+)"/g).map(
      ([x, y, width, height]) => [x + width / 2, y + height / 2],
    ),
  ];
  return numbersOf(svg, /class="ring" cx="(\S+)" cy="(\S+)"/g).some(([x, y]) =>
    covers.every(([left, top]) => Math.abs(left - x) > 8 || Math.abs(top - y) > 8),
  );
}

const has = (pattern) => (svg) => pattern.test(svg);
/** How to recognize the shape of each entry in SVG. */
const SHAPES = {
  sends: hasVisibleRing,
  message: (svg) => shaftsOf(svg).some(([start, end]) => start === end),
  receives: has(/mark-message"/),
  'receives its own message': has(/mark-message ring"/),
  'delayed message': (svg) => shaftsOf(svg).some(([start, end]) => start !== end),
  'lost message': has(/class="loss"/),
  'timer fires': has(/mark-timer/),
  'start, request or other event': has(/mark-local/),
  crash: has(/mark-crash/),
  'node is down': has(/lane down/),
  'network changes': has(/class="fault"/),
  'voted for v': has(/badge c\d"/),
  'decided v': has(/badge c\d final/),
  'latest value is v': has(/lane holds/),
  'step that goes wrong': has(/class="(event \S+ wrong|wrong-row)"/),
};
const shapesIn = (svg) => Object.keys(SHAPES).filter((text) => SHAPES[text](svg));

/** Random runs have no decisions, and their network never changes. */
const pictures = fc
  .tuple(runs, fc.constantFrom(keyPicture, wholePicture), fc.nat(3), fc.boolean())
  .map(([run, pictureOf, decider, hasCut]) => {
    const picture = pictureOf(run);
    const rows = picture.rows.map((row) => ({
      ...row,
      lanes: row.lanes.map((lane, node) => ({ ...lane, isFinal: node === decider })),
    }));
    const cuts = hasCut
      ? rows.slice(-1).map((row) => ({ ...row, kind: 'network', steps: [], arrows: [] }))
      : [];
    return { ...picture, words: { open: 'voted for', final: 'decided' }, rows: [...rows, ...cuts] };
  });

it('names the symbols of a picture and no others, each beside its shape', () => {
  const named = new Set();
  fc.assert(
    fc.property(pictures, (picture) => {
      const entries = entriesOf(picture);
      expect(entries.map(({ text }) => text)).toEqual(shapesIn(render(PictureView, picture)));
      for (const { svg, text } of entries) {
        expect(shapesIn(svg)).toEqual([text]);
        named.add(text);
      }
    }),
    { seed: 1, numRuns: 60 },
  );
  expect(named).toEqual(new Set(Object.keys(SHAPES)));
});

it('has no legend before the first step', () => {
  expect(render(Legend, { nodes: [0, 1], unit: 'ms', values: [], rows: [] })).toBe('');
});

const trusting = {
  nodes: [0],
  unit: 'ms',
  values: ['trusts 2'],
  rows: [
    {
      ...{ kind: 'timer', steps: [{ step: 1, node: 0 }], at: '0', text: 'timer', does: '', note: '' },
      ...{ arrows: [], lanes: [{ value: 'trusts 2' }] },
    },
  ],
};

it('speaks of outputs if the lab has no words for values', () => {
  expect(entriesOf(trusting).map(({ text }) => text)).toEqual(['new output', 'output is unchanged']);
});

it.each([false, true])('is below the picture of an explanation (compact: %s)', (isCompact) => {
  const explanation = { sentence: '', picture: trusting, calls: [], chain: [], marks: [] };
  expect(renderToString(h(ExplanationView, { explanation, isCompact }))).toContain(
    `</svg>${render(Legend, trusting)}`,
  );
});

it('names the slot, and replaces the caption', () => {
  const picture = { ...trusting, slot: 3, words: { open: 'appended', final: 'applied', slot: 'index' } };
  expect(entriesOf(picture).at(-1).text).toBe('latest value is v (index 3)');
  expect(render(PictureView, picture)).not.toContain('colors:');
});
