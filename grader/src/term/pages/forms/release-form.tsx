import { randomUUID } from 'node:crypto';
import { commandLine } from '../../../course/command-line.ts';
import { labName, labNumber } from '../../../course/policy/lab-id.ts';
import { formatCount } from '../../../plain-text.ts';
import {
  checksumOfRelease,
  type LabEntry,
  needsRelease,
  unreleased,
  waitsForRules,
  waitText,
} from '../../gradebook/gradebook.ts';
import type { View } from '../frame/site-view.tsx';

/** Releases the results of a lab, or shows the command for it. */
export function ReleaseForm({ view, lab }: { readonly view: View; readonly lab: LabEntry }) {
  if (waitsForRules(view.term.book, lab.id))
    return (
      <small class="warn">
        The rules were edited. Before a release, run <code>{commandLine('deadline')}</code>, and say whether
        that applies to this term.
      </small>
    );
  if (!needsRelease(view.term, lab.id)) return null;
  const wait = waitText(view.term.book, lab.id);
  if (wait !== undefined) return <small class="soft">{wait}</small>;
  if (!view.isServed) return <code>{commandLine('deadline', `--lab ${labNumber(lab.id)}`)}</code>;
  return (
    <form method="post">
      <input type="hidden" name="action" value="release" />
      <input type="hidden" name="lab" value={lab.id} />
      <input type="hidden" name="form" value={randomUUID()} />
      <input type="hidden" name="shown" value={checksumOfRelease(view.term, lab.id)} />
      <button type="submit" class="primary">
        Release {formatCount(unreleased(view.term, lab.id).length, 'score')} of {labName(lab.id)}
      </button>{' '}
      <small class="soft">
        Students see them after <code>{commandLine('deadline')}</code>.
      </small>
    </form>
  );
}
