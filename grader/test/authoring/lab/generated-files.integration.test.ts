import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { toolRoot } from 'harness/runtime';
import { expect, it } from 'vitest';
import { recordOf } from '../../../src/authoring/course/received.ts';
import { renewFiles } from '../../../src/authoring/lab/generated-files.ts';
import { templateFiles } from '../../../src/authoring/lab/lab-template.ts';
import { parseName } from '../../../src/authoring/lab/new-lab.ts';
import { WouldLoseWork } from '../../../src/files/outputs.ts';
import { scratchFolder } from '../../scratch-folder.ts';

const SHIPPED = 'skeletons/lab3-failure-detector/leader-node.ts';
const OWN = 'skeletons/lab12-echo/broadcast-node.ts';

function courseWith(files) {
  const root = scratchFolder();
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
  return root;
}

it.each([
  ['init', SHIPPED, readFileSync(join(toolRoot(), SHIPPED), 'utf8')],
  ['new-lab', OWN, templateFiles(parseName('lab12-echo')).get(OWN)],
  ['an earlier version', OWN, 'received'],
])('renews starter code from %s again and again without git, until someone edits it', (_, path, text) => {
  const record = recordOf(new Map([[OWN, 'received']]), undefined);
  const root = courseWith({ [path]: text, ...Object.fromEntries(record) });
  for (const next of ['first', 'second']) renewFiles(root, [{ path, text: next }]);
  expect(readFileSync(join(root, path), 'utf8')).toBe('second');
  writeFileSync(join(root, path), `${text}// my work`);
  expect(() => renewFiles(root, [{ path, text }])).toThrow(WouldLoseWork);
});

it("doesn't delete a student's new file", () => {
  const path = 'skeletons/lab3-failure-detector/timers.ts';
  expect(() => renewFiles(courseWith({ [path]: 'mine' }), [{ path, text: undefined }])).toThrow(
    WouldLoseWork,
  );
});

it('can undo a renewal', () => {
  const root = courseWith({});
  renewFiles(root, [{ path: OWN, text: 'first' }]);
  renewFiles(root, [{ path: OWN, text: undefined }])();
  expect(readFileSync(join(root, OWN), 'utf8')).toBe('first');
});
