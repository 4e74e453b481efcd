import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { toolRoot } from 'harness/runtime';
import { expect, it } from 'vitest';
import { stepsOf } from '../../build/generate/steps.ts';

const steps = stepsOf(toolRoot());

it('writes each kind of file that .gitattributes says it does', () => {
  const text = readFileSync(join(toolRoot(), '.gitattributes'), 'utf8');
  const section = text.split('\n\n').find((one) => one.includes('npm run generate'));
  const written = steps
    .flatMap(({ outputs }) => outputs)
    .map((glob) => glob.replace(/lab\d+-[^/]+/, '*').replace('*/**', '**'));
  expect(written).toEqual(expect.arrayContaining(section.match(/(?<=^\/)\S+/gm)));
});

it("checks a lab's examples and pictures for edits before the first step", () => {
  const replaced = steps.find(({ word }) => word === 'lab3').replaced();
  for (const ending of [/examples\.json$/, /\.svg$/])
    expect(replaced).toContainEqual(expect.stringMatching(ending));
});
