import { randomUUID } from 'node:crypto';
import type { RenderableProps } from 'preact';
import type { CheckResult } from '../../../judging/result/schema.ts';
import { plainText } from '../../../plain-text.ts';
import { basisFor, type OwnerWork, type RegradeRequest } from '../../gradebook/gradebook.ts';
import type { View } from '../frame/site-view.tsx';
import { WorkTarget } from './target.tsx';

interface WorkProps {
  readonly view: View;
  readonly work: OwnerWork;
}

/** A form about the work of a student or group on one lab. */
export function WorkForm({
  view,
  action,
  work,
  children,
}: RenderableProps<WorkProps & { readonly action: 'adjust' | 'lift' | 'approve' }>) {
  const basis = basisFor(
    view.term.book,
    { type: action === 'adjust' ? 'points' : action, lab: work.lab, values: {} },
    { work, logins: work.members },
  );
  return (
    <form class="answer" method="post">
      <input type="hidden" name="action" value={action} />
      <input type="hidden" name="form" value={randomUUID()} />
      <input type="hidden" name="lab" value={work.lab} />
      <input type="hidden" name="owner" value={work.owner} />
      <input type="hidden" name="basis" value={basis} />
      {children}
    </form>
  );
}

interface AnswerProps extends WorkProps {
  readonly check?: CheckResult;
  readonly requests: readonly RegradeRequest[];
  /** Selected at first. Without it, staff have to choose. */
  readonly suggested?: RegradeRequest | undefined;
}

/** Records an adjustment of points, and the regrade request that it answers. */
export function AnswerForm({ view, work, check, requests, suggested }: AnswerProps) {
  return (
    <WorkForm view={view} action="adjust" work={work}>
      {check === undefined ? null : (
        <input type="hidden" name="check" value={check.hidden ? check.title : check.id} />
      )}
      <label>
        Points
        <input type="number" name="points" required step="any" min="-100" max="100" placeholder="+0" />
      </label>
      <label class="comment">
        Comment
        <input name="comment" required maxLength={500} autocomplete="off" />
      </label>
      {requests.length === 0 ? null : (
        <label>
          Answers
          <select name="request" required>
            <option value="">Choose…</option>
            {requests.map(({ issue, by }) => (
              <option value={issue} selected={issue === suggested?.issue}>
                request #{issue} of {plainText(by)}
              </option>
            ))}
            <option value="none">no request</option>
          </select>
        </label>
      )}
      <button type="submit">
        <WorkTarget work={work} />
        Record the points
      </button>
    </WorkForm>
  );
}
