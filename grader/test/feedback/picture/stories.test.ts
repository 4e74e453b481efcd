/** What the picture of each example must show. */
import { isLost, nameOf, sendOf } from 'harness/trace';
import { expect, it } from 'vitest';
import { labNumbers, readLab } from '../../../src/course/catalogue.ts';
import { idsOf, readRuleExamples } from '../../../src/course/rule-examples.ts';
import { examplePage } from '../../../src/feedback/examples/example-page.ts';
import { layOut } from '../../../src/feedback/picture/draw/layout.ts';

const examples = labNumbers()
  .map((number) => readLab(number))
  .flatMap((lab) =>
    readRuleExamples(lab).map((example) => {
      const page = examplePage(lab, example);
      const { picture } = page.explanation;
      const drawn = picture.rows.flatMap(({ steps }) => steps.map(({ step }) => step));
      const shown = page.trace.steps.filter(({ step }) => drawn.includes(step));
      return { ...page, id: idsOf(example)[0], picture, rows: picture.rows, shown };
    }),
  );
const isSilent = ({ effects }) => effects.every(({ type }) => type !== 'send' && type !== 'emit');

/** Each example of `some` for which the law doesn't hold. */
function breakers(some, law) {
  expect(some.length).toBeGreaterThan(0);
  return some.filter((one) => !law(one)).map(({ id }) => id);
}

it('marks one row, which has the step that breaks the rule and says so', () => {
  const law = ({ rows, wrong }) => {
    const [row, ...others] = rows.filter(({ isWrong }) => isWrong);
    const hasStep = row?.steps.some(({ step }) => step === wrong?.step);
    return others.length === 0 && hasStep && row.note.startsWith('breaks the rule: ');
  };
  expect(breakers(examples, law)).toEqual([]);
});

it('draws the answer that a node collected right before it acted on another one', () => {
  const law = ({ trace, shown }) =>
    shown.every((one) => {
      const before = trace.steps.findLast(({ node, step }) => node === one.node && step < one.step);
      if (sendOf(one) === undefined || isSilent(one) || !before || !isSilent(before)) return true;
      const isOther = JSON.stringify(before.event.message) !== JSON.stringify(one.event.message);
      const isAnswer =
        nameOf(before.event) === nameOf(one.event) && (isOther || before.event.from !== one.event.from);
      return !isAnswer || shown.includes(before);
    });
  expect(breakers(examples, law)).toEqual([]);
});

it('has a cross for each lost copy of a commit', () => {
  const lostCommits = ({ shown }) =>
    shown.flatMap(({ effects }) => effects.filter((one) => isLost(one) && nameOf(one) === 'commit'));
  const law = (one) =>
    lostCommits(one).every(({ to, message }) =>
      one.rows.some(
        ({ text, arrows }) =>
          text === message.label && arrows.some((arrow) => arrow.isLost && arrow.to === to),
      ),
    );
  expect(
    breakers(
      examples.filter((one) => lostCommits(one).length > 0),
      law,
    ),
  ).toEqual([]);
});

it('has a cross in or below each row whose note speaks of a lost message', () => {
  const speaks = ({ note }) =>
    /(commit.*|decision|promises) (is|get) lost|misses|only node|only copy/.test(note);
  const law = ({ rows }) =>
    rows.every(
      (row, i) => !speaks(row) || rows.slice(i, i + 2).some(({ arrows }) => arrows.some((one) => one.isLost)),
    );
  expect(
    breakers(
      examples.filter(({ rows }) => rows.some(speaks)),
      law,
    ),
  ).toEqual([]);
});

it('draws a box for each vote of a majority where a note says that a value is chosen', () => {
  const choices = ({ picture }) =>
    layOut(picture, 1000).rows.filter(
      ({ row }) => row.text.startsWith('accept') && row.note.includes('is chosen'),
    );
  const law = (one) =>
    choices(one).every(({ lanes }) => lanes.filter(({ badge }) => badge).length > lanes.length / 2);
  expect(
    breakers(
      examples.filter((one) => choices(one).length > 0),
      law,
    ),
  ).toEqual([]);
});

it('goes on until a node holds another value, if the title says that one is replaced', () => {
  const titled = examples.filter(({ title }) =>
    /replaces|overwrites|(then|still) replaced|entry .*lost/.test(title),
  );
  const law = ({ rows, picture }) =>
    picture.nodes.some((_, k) => new Set(rows.flatMap(({ lanes }) => lanes[k].value ?? [])).size > 1) ||
    new Set(rows.at(-1).lanes.flatMap(({ value, isFinal }) => (isFinal ? value : []))).size > 1;
  expect(breakers(titled, law)).toEqual([]);
});

it('names the coordinator in each example of Lab 7', () => {
  const law = ({ picture }) => Object.values(picture.roles ?? {}).includes('coordinator');
  expect(
    breakers(
      examples.filter(({ id }) => id.startsWith('7.')),
      law,
    ),
  ).toEqual([]);
});
