/** Kills `deadline` on Canvas before each write to the folder and after each write to Canvas, and repeats it. */
import './sweep.ts';
import '../term-model/mocks.ts';
import { expect, it, onTestFinished, vi } from 'vitest';
import { sha256 } from '../../src/files/hash.ts';
import { undoInterruptedChange } from '../../src/term/gradebook/folder/journal.ts';
import { dueTerm } from '../platforms/canvas/term.ts';
import { sweep } from './sweep.ts';

it.each([
  ['verdicts', 1],
  ['a release', 3],
])('sets up a term, and publishes %s once', async (_, day) => {
  const term = (await dueTerm()).on(day);
  const { canvas, office } = term;
  const notices = vi.spyOn(console, 'error').mockImplementation(() => {});
  onTestFinished(() => notices.mockRestore());
  canvas.intercept = async ({ method }, carryOut) => {
    const answer = await carryOut();
    // The sweep sees only writes to files.
    if (method !== 'GET') office.write('../last-request', String(canvas.requests.length));
    return answer;
  };
  const inCanvas = () => [term.scores(), [term.ann, term.bob, term.cyd].map((one) => term.comments(one))];
  await sweep({
    root: office.home,
    run: async () => {
      const { exitCode, printed } = await office.run('deadline', '--yes', '--canvas', canvas.address);
      expect(exitCode, printed).toBe(0);
    },
    observe: () => [
      inCanvas(),
      ...['roster.csv', 'submissions.csv', 'uploads.json', 'canvas.jsonl', 'canvas.json'].map(office.read),
    ],
    classify: () => {
      undoInterruptedChange(office.folder);
      return sha256(
        JSON.stringify([
          Object.keys(office.files()),
          office.read('seen.jsonl'),
          inCanvas(),
          canvas.state.files.size,
        ]),
      );
    },
    saveOthers: () => {
      const saved = structuredClone(canvas.state);
      return () => Object.assign(canvas, { state: structuredClone(saved) });
    },
  });
  expect(term.comments(term.bob)).toHaveLength(1);
});
