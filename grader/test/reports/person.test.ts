import { describe, expect, it } from 'vitest';
import { readBook } from '../../src/term/gradebook/facts/book/book.ts';
import { packetPath } from '../../src/term/gradebook/folder/packet-files.ts';
import { release } from '../../src/term/gradebook/release/release.ts';
import { personJson } from '../../src/term/report/person.ts';
import { folderWith, ROSTER, resultFiles, resultOf, writeInto } from '../gradebook/folders.ts';
import { course2020, oslo } from '../gradebook/records.ts';

const at = oslo('2020-02-20T12:00');
const read = (folder: string) => readBook(folder, course2020);
const exportAda = (folder: string) => JSON.parse(personJson(read(folder), 'ada'));
const releaseLab3 = (folder: string, reveal: boolean) =>
  release(read(folder), { lab: 'lab3', by: 'ta', at: '2020-05-01T10:00:00Z', reveal });

/** Ada and Bob are a group in lab 3. */
const folderWithGroup = () =>
  folderWith({
    'roster.csv': ROSTER,
    'groups.csv': 'lab,group,login\nlab3,g1,ada\nlab3,g1,bob\n',
    'marks.csv': 'login,project,exam\nada,70,80\nbob,11,12\n',
    'adjustments.csv':
      'id,login,lab,kind,value,reason,by,at\n1,ada,lab3,points,1,good,ta,2020-05-01\n2,bob,lab3,points,1,secret,ta,2020-05-01\n',
    ...resultFiles({ owner: 'g1', at }, { lab: 'lab1', owner: 'bob', at, points: 41 }),
  });

describe('the export of a student', () => {
  it('has all data about them and none about others', () => {
    const text = personJson(read(folderWithGroup()), 'ada');
    const { student, marks, adjustments, labs } = JSON.parse(text);
    expect(student.studentId).toBe('1001');
    expect(marks).toEqual([{ project: '70.00', exam: '80.00', source: 'marks.csv, row 2' }]);
    expect(adjustments).toHaveLength(1);
    expect(labs).toContainEqual(
      expect.objectContaining({
        lab: 'lab3',
        owner: 'g1',
        results: [expect.objectContaining({ points: 80 })],
      }),
    );
    expect(text).not.toMatch(/bob|Byzantine|Cleo|secret|1002/);
  });

  it('has their oral exams and similar submissions, without names of others', () => {
    const folder = folderWithGroup();
    const packet = (group: string, login: string) =>
      `${packetPath('oral', { lab: 'lab3', group, login })}.json`;
    writeInto(folder, {
      'oral/marking.csv':
        'packet,name,outcome,points,reason,by,at\nlab3/g1/ada,Ada,passed,,well said,ta,2020-04-23\nlab3/g1/bob,Bob,not-passed,,secret,ta,\n',
      [packet('g1', 'ada')]: JSON.stringify({
        id: 'lab3/g1/ada',
        seed: 5,
        questions: ['explain what bob wrote', 'explain this'],
        written: { share: { commits: 3, own: 40, ofGroup: 90 }, members: [{ login: 'bob' }] },
      }),
      [packet('g1', 'x-ada')]: JSON.stringify({ id: 'lab3/g1/x-ada', seed: 5, questions: [] }),
      [packet('g1', 'bob')]: '{}',
      [packet('g2', 'ada')]: '{"id":"lab3/g2',
      'similarity/lab3/report.json': JSON.stringify({
        threshold: 0.5,
        pairs: [
          { left: 'Cleo', right: 'g1', similarity: 0.75, overlap: 60 },
          { left: 'g1 (aaaaaaa)', right: '2019/blue', similarity: 0.25, overlap: 9 },
          { left: 'g10', right: 'bob', similarity: 0.5, overlap: 9 },
        ],
      }),
    });
    const text = personJson(read(folder), 'ada');
    const { oral, similarity } = JSON.parse(text);
    expect(oral).toMatchObject([
      { packet: 'lab3/g1/ada', outcome: 'passed', reason: 'well said', at: '2020-04-23' },
      {
        file: 'oral/lab3/g1/ada.json',
        questions: 2,
        written: { commits: 3, own: 40, ofGroup: 90 },
      },
      { file: 'oral/lab3/g2/ada.json' },
    ]);
    expect(similarity).toMatchObject([
      { work: 'g1', similarity: 0.75, overlap: 60 },
      { work: 'g1 (aaaaaaa)', similarity: 0.25, overlap: 9 },
    ]);
    expect(text).not.toMatch(/bob|Bob|Cleo|secret|blue/);
  });

  it('names a hidden check only after the release to this student', () => {
    const [title, hint] = ['No correct node is suspected forever', 'Restore "late" nodes'];
    const checks = resultOf({ at }).checks.map((one) => (one.hidden ? { ...one, hint } : one));
    const folder = folderWith({
      'roster.csv': ROSTER,
      'adjustments.csv': `id,login,lab,kind,value,reason,by,at\n1,ada,lab3,points,1,${title}: nearly,ta,2020-05-01\n`,
      'releases.jsonl':
        '{"lab":"lab3","by":"ta","at":"2020-04-30T10:00:00Z","reveal":true,"scores":{"bob":{}}}\n',
      ...resultFiles({ at, more: { checks } }),
    });
    expect(personJson(read(folder), 'ada')).not.toMatch(/suspected|Restore/);
    expect(exportAda(folder).adjustments[0].reason).toBe('(not released yet): nearly');
    releaseLab3(folder, false);
    expect(exportAda(folder).labs[2].results[0].checks[1]).toMatchObject({ title, hint });
  });

  it('has flags about hidden checks only after they are revealed', () => {
    const fileFlag = 'not graded: extra.js';
    const flags = ['the check wrong was not expected', fileFlag];
    const submission = { folder: '', files: [], outside: [], flags: [fileFlag] };
    const folder = folderWith({ 'roster.csv': ROSTER, ...resultFiles({ at, more: { flags, submission } }) });
    const exportedFlags = () => exportAda(folder).grades.labs[2].flags;
    expect(exportedFlags()).toEqual([fileFlag]);
    releaseLab3(folder, true);
    expect(exportedFlags()).toEqual(flags);
  });

  it('has details of hidden checks and secret seeds only after they are revealed', () => {
    const folder = folderWithGroup();
    const result = () =>
      exportAda(folder).labs.find(({ lab }: { readonly lab: string }) => lab === 'lab3').results[0];
    const expectHidden = () => {
      const { checks, grading } = result();
      expect(checks[1]).toMatchObject({ id: 'hidden-1', hidden: true, verdict: 'fail' });
      expect(checks[1]).not.toHaveProperty('failure');
      expect(grading.seeds).toEqual([3]);
    };
    expectHidden();
    releaseLab3(folder, false);
    expectHidden();
    releaseLab3(folder, true);
    expect(result().grading.seeds).toEqual([3, 17]);
    expect(result().checks[1].failure.kind).toBe('property');
  });
});
