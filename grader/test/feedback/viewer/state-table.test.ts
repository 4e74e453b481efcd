import { StateRecorder } from 'harness/runtime';
import { branchOf } from 'harness/trace';
import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { expect, it } from 'vitest';
import { StateTable } from '../../../src/feedback/viewer/states/state-table.tsx';

const tree = (value) =>
  typeof value === 'object'
    ? branchOf(Object.entries(value).map(([key, one]) => [key, tree(one)]))
    : `${value}`;

/** The names of the rows after a step. In each step, all nodes have the given sections, or are down. */
function namesAfter(step, ...run) {
  const recorder = new StateRecorder();
  for (const [i, sectionsOf] of run.entries())
    recorder.add(i + 1, [0, 1], (id) => ({
      name: `node ${id}`,
      ...Object.fromEntries(tree(sectionsOf(id)).entries),
    }));
  const html = renderToString(h(StateTable, { states: recorder.states, step, moment: '' }));
  return [...html.matchAll(/<th scope="row.*?<\/th>/g)].map(([cell]) => cell.replace(/<.*?>/g, ''));
}

const node = (votes, round) => (id) => ({
  timers: { tick: 5 },
  fields: { id, votes, acceptor: { round, value: 'none' } },
  disk: { round, name: 'a' },
});

it('begins with the changes of all sections, and only names the fields that never change', () => {
  expect(namesAfter(2, node(0, 1), node(0, 2), node(1, 2))).toEqual([
    ...['Changed', 'acceptor.round', 'disk: round'],
    ...['Timers', 'tick', 'Fields', 'votes', 'Disk', 'name'],
    'Unchanged in all recorded steps id, acceptor.value',
  ]);
});

it('does not count a crash as a change of every field', () => {
  const names = namesAfter(2, node(0, 1), (id) => (id === 0 ? {} : node(0, 1)(id)), node(1, 1));
  expect(names).toContain('votes');
  expect(names.at(-1)).toMatch(/steps id, acceptor.round, acceptor.value$/);
});

it('shows constant fields if there is nothing else', () => {
  expect(namesAfter(1, (id) => ({ fields: { id } }))).toEqual(['Unchanged in all recorded steps ', 'id']);
});
