/** The checks use a submission's objects only as their types say, and their own objects behave like the real ones. */
import { expect, it } from 'vitest';
import { bundled, judgeMany } from '../../src/authoring/audit/runs/judge-many.ts';
import { readLab } from '../../src/course/catalogue.ts';
import { correctSolutions } from './samples.ts';

/** Like an instance of a class, the result has a private field, and its prototype has the getters. */
const WITH_GETTERS = `
function withGetters(fields) {
  const getters = Object.keys(fields).map((name) => [name, { get() { return this.fields.get(name); } }]);
  const prototype = Object.defineProperties({}, Object.fromEntries(getters));
  return Object.assign(Object.create(prototype), { fields: new Map(Object.entries(fields)) });
}`;
const returnGetters = (text) =>
  text.replace(/(?<=return |resolve\(|receiver\()\{ (ok|done|to|from): .* \}/g, 'withGetters($&)');
const spreadEnv = (text) => text.replace('super(env);', 'super({ ...env });');
const freezeLearner = (text) =>
  text.replace(
    /export class Learner([\s\S]*)/,
    `class Inner$1
    export class Learner {
      constructor(id, count) {
        const inner = new Inner(id, count);
        return Object.freeze({ handleLearn: (learn) => inner.handleLearn(learn) });
      }
    }`,
  );

it.each([
  [1, 'answers with getters', returnGetters, /^(parse|channel)-/],
  [4, 'answers with getters', returnGetters, /^ex-two-proposers$/],
  [4, 'a frozen object of functions', freezeLearner, /^le-/],
  [5, 'answers with getters', returnGetters, /^ex-leader-change$/],
  [6, 'a spread of env', spreadEnv, /^mc-elections$/],
])('Lab %i accepts %s', async (number, name, rewrite, ids) => {
  const lab = readLab(number);
  const [reference] = correctSolutions(lab);
  const files = reference.files.map(({ path, text }) => ({
    path,
    text: rewrite(text) === text ? text : rewrite(text) + WITH_GETTERS,
  }));
  expect(files.some(({ text }) => text.endsWith(WITH_GETTERS))).toBe(true);
  const checks = lab.expected.filter(({ id }) => ids.test(id));
  const [{ outcomes }] = await judgeMany(lab, [{ checks, bundles: await bundled(lab, name, files) }], {});
  expect(outcomes.size).toBeGreaterThan(0);
  expect([...outcomes.values()].filter(({ verdict }) => verdict !== 'pass')).toEqual([]);
});
