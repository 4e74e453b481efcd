/** Jails only the processes of a submission with sockets, so that a lab's own command can check someone else's code. */
import { builtFile, type Confinement } from 'harness/runtime';
import { BOX, jailCommand, ownNetworkPrefix, type Programs, STUDENT_LIMITS } from './recipe.ts';
import { isRoot } from './run.ts';
import type { StagedFiles } from './stage.ts';

/** A jail has a /tmp of at least one page. `STUDENT_LIMITS` allows no file in it to grow. */
const TMPFS_BYTES = 4096;

export function confinementOf(programs: Programs, { tree, modules, node }: StagedFiles): Confinement {
  // A judge names these by their paths outside. The jail has /usr itself.
  const links = [
    [process.execPath, node],
    [builtFile('runner.cjs'), `${BOX}/dist/runner.cjs`],
  ] as const;
  const plan = {
    programs,
    asNobody: isRoot(),
    tree,
    modules,
    limits: { ...STUDENT_LIMITS, tmpfs: TMPFS_BYTES },
    links: Object.fromEntries(links.filter(([path]) => !path.startsWith('/usr/'))),
    sharesNetwork: true,
  };
  return { judge: ownNetworkPrefix(programs), launcher: jailCommand(plan, []) };
}
