import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { findLeaks } from '../../src/authoring/handout/leak-scan.ts';
import { readSecrets } from '../../src/authoring/handout/secrets.ts';
import { toolFiles } from '../../src/authoring/handout/tool-files.ts';
import { SEQUENCE_LENGTH, words } from '../../src/authoring/handout/words.ts';
import { listFiles } from '../../src/files/list.ts';
import { POLICY_2020 } from '../gradebook/records.ts';
import { scratchFolder } from '../scratch-folder.ts';

const root = join(import.meta.dirname, '..', '..', '..');
const people = scratchFolder();
writeFileSync(
  join(people, 'roster.csv'),
  'name;studentId;login;email;section\nIngrid Østergård;240917;ingrid-o;ingrid@uni.invalid;A\n',
);
const secrets = readSecrets(root, people);

const staff = (...path: string[]) => readFileSync(join(root, 'solutions-private', ...path), 'utf8');
const solution = staff('lab3-failure-detector', 'solution', 'evt-failure-detector.ts');
const line =
  '    if (this.env.nodes.some((id) => this.alive.has(id) && this.suspected.has(id))) this.delay += this.delta;';
const scan = (path: string, content: string) =>
  findLeaks(new Map([[path, Buffer.from(content)]]), secrets).map(({ what }) => what);

it('reads the same private folder as all other commands', () => {
  vi.stubEnv('LABS_PRIVATE', people);
  expect([...readSecrets(scratchFolder(), undefined).phrases.values()]).toContain('name in roster.csv');
  expect(() => readSecrets(scratchFolder(), join(people, 'typo'))).toThrow(/does not exist/);
});

it('ignores what our programs and examples have, and is by chance in a roster', () => {
  const lab = join(root, 'labs', 'lab1-getting-started');
  const texts = [
    ...listFiles(lab).map((path) => readFileSync(join(lab, path), 'utf8')),
    ...[...toolFiles().files.values()].map(String),
  ];
  const ids = new Set(texts.flatMap(words).filter((word) => /^\d{6,}$/.test(word)));
  expect(ids.size).toBeGreaterThan(50);
  const folder = scratchFolder();
  const rows = [...ids, '240917'].map((id) => `${id},ada@example.org\n`);
  writeFileSync(join(folder, 'roster.csv'), `studentId,email\n${rows.join('')}`);
  const ofRoster = readSecrets(scratchFolder(), folder);
  const leaksOf = (text: string) => findLeaks(new Map([['a.md', Buffer.from(text)]]), ofRoster);
  expect(leaksOf([...ids, 'ada@example.org'].join(' '))).toEqual([]);
  expect(leaksOf('240917')).toHaveLength(1);
});

it('knows the secrets of every lab', () => {
  const solutions = readdirSync(join(root, 'solutions-private')).filter((name) => name.startsWith('lab'));
  const sources = new Set(
    [...(secrets.sequences.get(SEQUENCE_LENGTH)?.values() ?? [])].map((path) => path.split('/')[1]),
  );
  expect(solutions.filter((lab) => !sources.has(lab))).toEqual([]);
  expect(secrets.phrases.size).toBeGreaterThan(solutions.length * 100);
});

describe('finds', () => {
  it('a line of a solution in code, comments, bundles and Markdown', () => {
    expect(solution).toContain(line);
    const found = [expect.stringMatching(/^code of .*evt-failure-detector\.ts: /)];
    const plain = `${line.trim()}`;
    expect(scan('labs/lab3/checks/x.ts', line)).toEqual(found);
    expect(scan('labs/lab3/checks/x.ts', `// ${plain}\n`)).toEqual(found);
    expect(scan('dist/labs/lab3.json', JSON.stringify({ code: `\n${line}\n` }))).toEqual(found);
    expect(scan('labs/lab3/README.md', `Write\n\n\`\`\`ts\n${plain}\n\`\`\`\n`)).toEqual(found);
    expect(
      scan('dist/x.mjs', 'this.env.nodes.some( (id)=>this.alive.has(id)&&\n this.suspected.has(id) )'),
    ).toEqual(found);
  });

  it('a line of a solution without its types', () => {
    const typed = staff('lab4-paxos', 'solution', 'paxos-node.ts');
    expect(typed).toContain('private onLearn(learn: LearnMessage): void {');
    const plain =
      'onLearn(learn) { const value = this.learner.handleLearn(learn); if (value !== undefined) this.decide(value); }';
    expect(scan('dist/x.mjs', plain)).toEqual([expect.stringContaining('paxos-node.ts')]);
  });

  it('the private README, but not the name README.md', () => {
    expect(scan('notes.md', staff('README.md'))).toContain('the file solutions-private/README.md');
    expect(scan('notes.md', 'See README.md.')).toEqual([]);
  });

  it('a private file under another name', () => {
    expect(scan('docs/for-students/notes.md', solution)).toContain(
      'the file solutions-private/lab3-failure-detector/solution/evt-failure-detector.ts',
    );
    expect(scan('a.json', staff('lab3-failure-detector', 'mutants', 'leader-node.json'))).toContain(
      'the file solutions-private/lab3-failure-detector/mutants/leader-node.json',
    );
    expect(
      scan('a.ts', staff('lab3-failure-detector', 'variants', 'pure-rounds', 'bookkeeping.ts')).join(),
    ).toContain('variants/pure-rounds/bookkeeping.ts: ');
  });

  it('the id, title, hint and file of a hidden check', () => {
    expect(scan('labs/lab3/checks/x.ts', "labTest('every-change-notified', (student) => {});")).toEqual([
      'the id of the hidden check every-change-notified',
    ]);
    expect(scan('docs/x.md', 'The *leader* is correct after any sequence of suspicions')).toEqual([
      'the title of the hidden check leader-always-right',
    ]);
    expect(scan('dist/labs/lab3.json', '{"hint":"Update the state before you call `onTrust`."}')).toEqual([
      'the hint of the hidden check notified-after-change',
    ]);
    expect(scan('labs/lab3/hidden/x.check.ts', '')).toEqual([expect.stringContaining('hidden')]);
  });

  it('names of mutants and hashes of private files', () => {
    expect(scan('x.md', 'see messages-forwarded-twice')).toEqual([
      'the name of the mutant messages-forwarded-twice',
    ]);
    const [hash, what] = [...secrets.phrases].find(([key]) => /^[0-9a-f]{64}$/.test(key)) ?? ['', ''];
    expect(scan('handout.json', `{"x":"${hash}"}`)).toEqual([what]);
  });

  it('records about people', () => {
    expect(scan('docs/x.csv', 'lab,login,until,reason\nlab3,abc,2020-02-25T23:59,ill\n')).toEqual([
      'a table with personal data: lab,login,until,reason',
    ]);
    expect(scan('extensions.csv', '')).toEqual([expect.stringContaining('extensions.csv')]);
    const course = JSON.parse(POLICY_2020);
    const extended = { ...course, extensions: [{ who: 'abc', lab: 'lab3', to: '2020-02-25T23:59' }] };
    expect(scan('labs/course.json', JSON.stringify(extended)).join()).toMatch(/extensions/);
    expect(scan('labs/x.json', '[{ "login": "abc", "until": "2020-02-25T23:59" }]')).toEqual([
      'a record with personal data: login',
    ]);
  });

  it('names, emails and student ids from the private folder', () => {
    expect(scan('README.md', 'Thanks to Ingrid Østergård!')).toEqual(['name in roster.csv']);
    expect(scan('README.md', 'mail to ingrid@uni.invalid, 240917')).toEqual([
      'email in roster.csv',
      'studentId in roster.csv',
    ]);
  });
});

it('reads an escape that a hexadecimal digit follows', () => {
  expect(words('i \\u003cd.length \\u{3e}e')).toEqual(words('i <d.length >e'));
});
