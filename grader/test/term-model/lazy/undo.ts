/** Law 10, on the served report. */
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, vi } from 'vitest';
import { writeTree } from '../../../src/files/write.ts';
import { serveReport } from '../../../src/term/report/serve.ts';
import { codeOf } from '../laws/downloads.ts';
import { allGrades } from '../laws/play.ts';
import type { Reach } from '../laws/reach.ts';
import { ownerOf, record } from '../laws/terms.ts';
import { DAY, DUE, type LabId, localTime } from '../world.ts';
import { type Assistant, assisted } from './assistant.ts';
import { type LazyTerm, withoutChores } from './terms.ts';

export const ACTIONS = ['submission', 'time', 'choose', 'extension', 'exemption', 'points', 'resit'] as const;

interface Mistake {
  readonly action: (typeof ACTIONS)[number];
  readonly code: number;
  readonly day: number;
  readonly isUndoneWhileGrading: boolean;
}

export const mistakes = fc.array(
  record<Mistake>({
    action: fc.constantFrom('submission', 'submission', ...ACTIONS),
    code: fc.constantFrom(5, 1),
    day: fc.constantFrom(0, 1, 6),
    isUndoneWhileGrading: fc.constantFrom(true, true, false),
  }),
  { minLength: 1, maxLength: 3 },
);

function fieldsOf(assistant: Assistant, lab: LabId, { action, code, day }: Mistake, revision: number) {
  const { world, office, term } = assistant.play;
  const after = (days: number) => localTime(DUE[lab] + days * DAY);
  const { submissions } = assistant
    .report()
    .labs.find(({ id }) => id === lab)
    .owners.find(({ members }) => members.includes('ann'));
  const commit = submissions[day % submissions.length]?.commits[0] ?? '';
  if (action === 'submission') {
    if (term.platform === 'github')
      return {
        at: after(day),
        repository: `repositories/${lab}/${ownerOf('ann', lab)}.git`,
        commit: world.commit(lab, code, 0, false, revision).commit,
      };
    const repository = `mailed/${revision}`;
    writeTree(
      join(office.folder, repository),
      Object.entries(codeOf({ lab, code, revision })).map(([path, bytes]) => [
        path,
        Buffer.from(bytes).toString(),
      ]),
    );
    return { at: after(day), repository };
  }
  return {
    time: { commit, at: after(day) },
    choose: { commit },
    extension: { until: after(day + 7) },
    exemption: {},
    points: { points: '-30' },
    resit: { from: after(day + 1), until: after(17) },
  }[action];
}

/** Returns when grading has ended. */
async function makeAndUndo(
  assistant: Assistant,
  lab: LabId,
  mistake: Mistake,
  revision: number,
  reach: Reach,
) {
  const { play } = assistant;
  const { action, isUndoneWhileGrading } = mistake;
  const server = await serveReport({ folder: play.office.folder, by: 'ta' });
  const load = async (fields?: Record<string, string>) => {
    const response = await fetch(
      `${server.address}report/index.html`,
      fields && { method: 'POST', body: new URLSearchParams(fields) },
    );
    return { isDone: response.ok, text: await response.text() };
  };
  let resume: () => void;
  const paused = new Promise<void>((resolve) => {
    resume = resolve;
  });
  let isJudging = false;
  if (isUndoneWhileGrading)
    play.world.onJudging = () => {
      isJudging = true;
      return paused;
    };
  try {
    play.wait();
    let page = await load({
      action,
      lab,
      owner: ownerOf('ann', lab),
      reason: 'A mistake',
      ...fieldsOf(assistant, lab, mistake, revision),
    });
    const change = /name="change" value="([^"]+)"/.exec(page.text)?.[1];
    if (change === undefined) return;
    while (!isJudging && page.text.includes('Grading is under way')) page = await load();
    play.wait();
    const { isDone, text } = await load({ action: 'undo', change });
    expect(isDone, `Undo of ${action}: ${/role="alert".*?<\//s.exec(text)}`).toBe(true);
    reach(`undone ${action}`);
    if (isJudging) reach('undone while grading');
  } finally {
    resume();
    await server.close();
  }
}

export function undoRestores(term: LazyTerm, all: readonly Mistake[], reach: Reach) {
  return assisted({ ...withoutChores(term), visits: [] }, async (assistant) => {
    const { play } = assistant;
    const before = allGrades(play);
    const log = vi.spyOn(console, 'log').mockImplementation(() => {});
    try {
      for (const [i, mistake] of all.entries()) {
        await makeAndUndo(assistant, term.labs[i % term.labs.length], mistake, 100 + i, reach);
        await assistant.type(['report']);
        expect(allGrades(play), `the grades after Undo of ${JSON.stringify(mistake)}`).toEqual(before);
      }
    } finally {
      log.mockRestore();
    }
    await assistant.type(['deadline']);
    expect(allGrades(play), 'the grades after Undo and deadline').toEqual(before);
  });
}
