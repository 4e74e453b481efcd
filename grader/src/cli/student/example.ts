import { existsSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { Trace } from 'harness/runtime';
import { exampleFile, type Lab } from '../../course/catalogue.ts';
import { labName } from '../../course/policy/lab-id.ts';
import { messageLabels, messagesIn } from '../../feedback/explanation/message-labels.ts';
import { writePicturePage } from '../../feedback/viewer/failure-page/write.ts';
import { openBrowser } from '../../feedback/viewer/page/open-browser.ts';
import { readJson } from '../../files/json.ts';
import { SavedFailures } from '../../judging/result/saved-failures.ts';
import { paragraph, terminalOf } from '../../terminal-text.ts';
import { UsageError } from '../../usage-error.ts';

/** `npm run labN -- --example`: writes the page of the recorded run. Returns the exit code. */
export function showExample(lab: Lab): number {
  const { id, title, example } = lab.manifest;
  if (example === undefined) throw new UsageError(`${id} has no example run.`);
  if (!existsSync(exampleFile(lab)))
    throw new UsageError(`${exampleFile(lab)} is missing. Staff record it with:  npm run skeletons`);
  const path = new SavedFailures(id).pictureOf('example');
  const trace = readJson(exampleFile(lab), Trace);
  writePicturePage(path, {
    lab: `${labName(id)}: ${title}`,
    check: 'example',
    title: example.title,
    description: example.text,
    message: '',
    trace,
    labels: messageLabels(lab.manifest, messagesIn(trace)),
  });
  const terminal = terminalOf(process.stdout);
  console.log(`${terminal.colour.bold(example.title)}\n\n${paragraph(terminal, example.text, '')}\n`);
  console.log(`Open this page in a browser:  ${path}`);
  openBrowser(pathToFileURL(path).href);
  return 0;
}
