import { fc, labTest, type NodeId, property } from 'harness/author';
import type { Lab6 } from '../../../labs/lab6-raft/checks/interface.ts';
import { Raft } from '../../../labs/lab6-raft/checks/runs.ts';

/** When runs end, in ms: late enough for another election. */
const ENDS_AT = 1500;

/** A variation of a run: a node may crash after so many steps. */
interface Change {
  readonly crash?: { readonly node: NodeId; readonly afterSteps: number };
}

/** Node 0 times out first. Then `play` goes on. */
function scenario(id: string, play: (raft: Raft) => void): void {
  labTest<Lab6>(
    id,
    property([fc.constant<Change>({})], (_student, { crash }) => {
      const raft = new Raft({ shownSteps: Number.POSITIVE_INFINITY });
      const { run } = raft;
      // All nodes have started.
      let steps = run.ids.length;
      run.expectAlways('The chosen node crashes', () => {
        // This is called once now, and then after each step.
        if (crash !== undefined && steps++ === crash.afterSteps) run.crash(crash.node);
        return true;
      });
      raft.hurry(0);
      run.runFor(80);
      play(raft);
      run.runFor(ENDS_AT - run.time);
    }),
  );
}

scenario('oral-election', (raft) => raft.submit(0));

scenario('oral-new-leader', (raft) => {
  const { run } = raft;
  run.cut(0, 2);
  raft.submit(0);
  run.runFor(30);
  run.crash(0);
  for (const id of [2, 1]) {
    raft.hurry(id);
    run.runFor(40);
  }
  run.runFor(700 - run.time);
  raft.submit(raft.leaders.at(-1) ?? 1);
});
