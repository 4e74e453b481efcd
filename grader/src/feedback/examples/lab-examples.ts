import { existsSync } from 'node:fs';
import { Trace } from 'harness/runtime';
import { exampleFile, type Lab } from '../../course/catalogue.ts';
import { exampleStates } from '../../course/example-states.ts';
import { labName } from '../../course/policy/lab-id.ts';
import { readRuleExamples } from '../../course/rule-examples.ts';
import { readJson } from '../../files/json.ts';
import { UsageError } from '../../usage-error.ts';
import { messageLabels, messagesIn, rolesIn } from '../explanation/message-labels.ts';
import type { PageData } from '../viewer/failure-page/page-data.ts';
import { examplePage } from './example-page.ts';

/** All recorded runs of a lab: the correct one if it has one, and then those of its requirements. */
export function labExamples(lab: Lab): PageData[] {
  const correct = correctRun(lab);
  const rules = readRuleExamples(lab).map((one) => examplePage(lab, one));
  return correct ? [correct, ...rules] : rules;
}

export function correctRun(lab: Lab): PageData | undefined {
  const { id, title, example } = lab.manifest;
  if (example === undefined) return undefined;
  if (!existsSync(exampleFile(lab)))
    throw new UsageError(
      `${exampleFile(lab)} is missing. Restore it with git. Its authors record it with:  npm run skeletons`,
    );
  const trace = readJson(exampleFile(lab), Trace);
  return {
    lab: `${labName(id)}: ${title}`,
    check: 'example',
    title: example.title,
    description: example.text,
    message: '',
    trace,
    states: exampleStates(trace),
    roles: rolesIn(id),
    labels: messageLabels(lab.manifest, messagesIn(trace)),
  };
}
