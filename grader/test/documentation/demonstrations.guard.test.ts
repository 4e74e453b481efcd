import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readLab } from '../../src/course/catalogue.ts';
import { copySolution, replaceIn } from '../cli/submissions.ts';
import { scratchFolder } from '../scratch-folder.ts';
import { dialogIn, followDialog } from './cluster-dialog.ts';
import { root } from './pages.ts';

function demonstrationOf(lab: number) {
  const handout = readFileSync(join(root, 'labs', readLab(lab).manifest.folder, 'README.md'), 'utf8');
  const section = handout.split(/^## /m).find((text) => text.startsWith('Demonstration')) ?? '';
  return dialogIn(section);
}

/** The solution without its optional stage. In Lab 5, it also takes all nodes for replicas, as the required checks allow. */
function requiredStages(home: string, lab: number): string {
  const folder = copySolution(home, lab);
  if (lab === 5) {
    replaceIn(folder, 'replica.ts', 'this.election.among(', 'void (');
    replaceIn(
      folder,
      'replica.ts',
      'StateMachine(env.nodes, replicas)',
      'StateMachine(env.nodes, env.nodes)',
    );
  }
  if (lab === 6) replaceIn(folder, 'replica.ts', '>= this.snapshotEvery', '>= Infinity');
  if (lab === 7) replaceIn(folder, 'server.ts', 'this.movers[request.shard]?.onMove(request)', 'return');
  return folder;
}

const MAIN_FAULTS = {
  3: 'partition leader',
  4: 'kill leader',
  5: 'partition leader',
  6: 'partition leader',
  7: 'kill 2',
};

it.each([3, 4, 5, 6, 7])(
  'the demonstration of Lab %i prints what its handout shows',
  { tags: ['linux'] },
  async (lab) => {
    const steps = demonstrationOf(lab);
    expect(steps.map(({ command }) => command)).toContain(MAIN_FAULTS[lab]);
    const home = scratchFolder();
    await followDialog(steps, lab, requiredStages(home, lab), home);
  },
);
