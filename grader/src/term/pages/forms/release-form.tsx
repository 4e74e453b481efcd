import { commandLine } from '../../../course/command-line.ts';
import { labNumber } from '../../../course/policy/lab-id.ts';
import { counted } from '../../../plain-text.ts';
import { needsRelease, unreleased } from '../../gradebook/actions/release.ts';
import { dueAt, freeUntil } from '../../gradebook/age/moments.ts';
import { waitsForRules } from '../../gradebook/age/rules.ts';
import type { LabEntry } from '../../gradebook/term.ts';
import type { View } from '../frame/site-view.tsx';

/** Releases the results of a lab, or shows the command for it. */
export function ReleaseForm({ view, lab }: { readonly view: View; readonly lab: LabEntry }) {
  const { course, now } = view.term.book;
  if (waitsForRules(view.term.book, lab.id))
    return (
      <small class="warn">
        The rules were edited. Before a release, run <code>{commandLine('deadline')}</code>, and say whether
        that applies to this term.
      </small>
    );
  if (Date.parse(now) <= dueAt(course, lab.id) || !needsRelease(view.term, lab.id)) return null;
  if (!view.isServed) return <code>{commandLine('deadline', `--lab ${labNumber(lab.id)}`)}</code>;
  return (
    <form method="post">
      <input type="hidden" name="action" value="release" />
      <input type="hidden" name="lab" value={lab.id} />
      <button type="submit" class="primary">
        Release {counted(unreleased(view.term, lab.id).length, 'result')}
      </button>{' '}
      <small class="soft">
        Students see them after <code>{commandLine('deadline')}</code>.
        {lab.release === undefined &&
          Date.parse(now) <= freeUntil(course, lab.id) &&
          ' The free slip days are not over yet.'}
      </small>
    </form>
  );
}
