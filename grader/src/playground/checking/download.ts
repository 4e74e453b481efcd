/** Downloads all that the checking worker needs for its lab, and sets up the hosts of the harness and the grader with it. */
import { loadLabModule, setUpPageHost } from 'harness/page';
import type { Labels } from '../../host/labels.ts';
import { supply } from '../../host/page.ts';
import type { CheckData, TypeFiles } from '../exercise.ts';
import { LabChecks } from './lab-checks.ts';
import type { WorkerUrls } from './messages.ts';
import { ScenarioChecks } from './scenario-checks.ts';
import { typeCheckWith } from './type-check.ts';

export type LoadedChecks = LabChecks | ScenarioChecks;

export async function download(urls: WorkerUrls): Promise<LoadedChecks> {
  const [{ lab, course, labels, exampleIds, studentModule, hasOwnTests }, types] = await Promise.all([
    fetchJson<CheckData>(urls.checks),
    fetchJson<TypeFiles>(urls.types),
  ]);
  await setUpPageHost({ judgeUrl: urls.judgeWorker, bundlerUrl: urls.bundler, studentModule });
  supply({
    judgeUrl: urls.judgeWorker,
    labels: labels === undefined ? undefined : (loadLabModule({ name: 'labels.ts', code: labels }) as Labels),
    exampleIds,
    declarations: types.files,
  });
  return new (hasOwnTests ? ScenarioChecks : LabChecks)(lab, course, typeCheckWith(types));
}

async function fetchJson<T>(url: string): Promise<T> {
  const response = await fetch(url);
  if (!response.ok) throw new Error(`status ${response.status}`);
  return response.json();
}
