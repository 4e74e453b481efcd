/** Downloads all that the checking worker needs for its lab, and sets up the hosts of the harness and the grader with it. */
import { bundleSubmission, inspectStructure } from 'harness/core';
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
  const [{ lab, course, labels, exampleIds, hasOwnTests }, types] = await Promise.all([
    downloadLab(urls),
    fetchJson<TypeFiles>(urls.types),
  ]);
  supply({
    judgeUrl: urls.judgeWorker,
    labels: labels === undefined ? undefined : (loadLabModule({ name: 'labels.ts', code: labels }) as Labels),
    exampleIds,
    declarations: types.files,
  });
  return new (hasOwnTests ? ScenarioChecks : LabChecks)(lab, course, typeCheckWith(types));
}

async function downloadLab({ checks, judgeWorker, bundler }: WorkerUrls): Promise<CheckData> {
  const data = await fetchJson<CheckData>(checks);
  await setUpPageHost({ judgeUrl: judgeWorker, bundlerUrl: bundler, studentModule: data.studentModule });
  // The first use of each compiler is the slowest by far, so it happens while the visitor reads.
  const files = [{ path: 'a.ts', text: "export { Node } from 'harness/student';" }];
  await Promise.all([bundleSubmission(files, { Node: 'a.ts' }), inspectStructure(files)]);
  return data;
}

async function fetchJson<T>(url: string): Promise<T> {
  const response = await fetch(url);
  if (!response.ok) throw new Error(`status ${response.status}`);
  return response.json();
}
