import { expect, it } from 'vitest';
import { withGroupsJoined } from '../../../../src/authoring/audit/runs/groups.ts';
import { readLab } from '../../../../src/course/catalogue.ts';

const lab = readLab(3);
const FILE = 'mon-leader-detector.ts';

/** A design that writes its name before the class. */
function design(name, fields = {}) {
  const edits = [{ find: 'export class', replace: `/* ${name} */ export class` }];
  const own = { name, class: 'allowed', untouched: [], changes: [{ file: FILE, edits }], ...fields };
  return { name, kind: 'design', files: [], design: own };
}

it('joins the changes of each group, and leaves other implementations alone', () => {
  const [reference, single] = [{ name: 'reference', kind: 'reference', files: [] }, design('single')];
  const grouped = [
    design('one', { group: 'a' }),
    design('other', { group: 'b' }),
    design('two', { group: 'a' }),
  ];
  const all = withGroupsJoined(lab, [reference, single, ...grouped]);
  expect(all.map(({ name }) => name)).toEqual(['reference', 'single', 'one + two', 'other']);
  expect(all.slice(0, 2)).toEqual([reference, single]);
  expect(all[2].files.find(({ path }) => path === FILE).text).toContain('/* one */ /* two */ export class');
});

it.each([
  [{ class: 'unsafe' }, /two: "group" requires the class allowed or safe-design/],
  [
    { class: 'safe-design' },
    /two: the designs of the group "a" need the same "class", "base" and "stage" as one/,
  ],
  [{ base: 'other' }, /need the same "class", "base" and "stage"/],
  [{ stage: 'other' }, /need the same "class", "base" and "stage"/],
])('rejects a member with %j', (fields, message) => {
  const all = [design('one', { group: 'a' }), design('two', { group: 'a', ...fields })];
  expect(() => withGroupsJoined(lab, all)).toThrow(message);
});

it('rejects members that change the same text', () => {
  const changes = [{ file: FILE, edits: [{ find: 'export class', replace: 'export  class' }] }];
  const all = [design('one', { group: 'a', changes }), design('two', { group: 'a', changes })];
  expect(() => withGroupsJoined(lab, all)).toThrow(/designs of the group "a" change the same text/);
});
