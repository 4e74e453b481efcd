/** The overview says when the last run of `deadline` failed, and why. */

import { render } from 'preact-render-to-string';
import { renderDocument } from '../../../feedback/viewer/page/document.tsx';
import { STYLE } from '../../../feedback/viewer/page/style.ts';
import { plainText } from '../../../plain-text.ts';
import type { RunFailure } from '../../status/staff/runs.ts';

const ELEMENT = /<div id="last-run">.*?<\/div>/s;

export function LastRun({ failure }: { readonly failure: RunFailure | undefined }) {
  return (
    <div id="last-run">
      {failure && (
        <p class="bad" style="white-space: pre-wrap">
          The last run of <code>deadline</code> failed on {failure.when}: {plainText(failure.why)}
        </p>
      )}
    </div>
  );
}

/** What stops a run can also keep grades from being computed, so only this element of the written overview is replaced or added. */
export function withLastRun(overview: string, failure: RunFailure | undefined): string {
  const element = render(<LastRun failure={failure} />);
  if (ELEMENT.test(overview)) return overview.replace(ELEMENT, () => element);
  const page = overview || renderDocument('Overview', null, { style: STYLE });
  return page.replace('<main>', (start) => start + element);
}
