import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { expect, it } from 'vitest';
import { readLab } from '../../../src/course/catalogue.ts';
import { labExamples } from '../../../src/feedback/examples/lab-examples.ts';
import { layOut } from '../../../src/feedback/picture/draw/layout.ts';
import { PictureView } from '../../../src/feedback/picture/draw/picture-view.tsx';

// The merged rows of 3.10 interleave, and 4.16 has lost messages.
it.each(['3.10', '4.16'])('dims only the later steps of example %s, and what they lose', (id) => {
  const example = labExamples(readLab(Number(id[0]))).find(({ check }) => check.includes(id));
  const layout = layOut(example.explanation.picture, 1100);
  const rows = layout.rows.filter(({ row }) => row.kind !== 'gap');
  const senders = rows.map((_, i) => rows.slice(0, i + 1).findLast(({ row }) => row.steps.length > 0).row);
  for (const { step: selected } of senders.flatMap(({ steps }) => steps)) {
    const svg = renderToString(h(PictureView, { layout, selected }));
    const top = Number(/unreached-rows[^>]* d="M0 ([\d.]+)/.exec(svg)[1]);
    expect(
      rows.map(({ y }) => y > top),
      `step ${selected}`,
    ).toEqual(senders.map(({ steps }) => steps.every(({ step }) => step > selected)));
  }
});
