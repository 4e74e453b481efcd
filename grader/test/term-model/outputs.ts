import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { LABS, type LabId, required, type Student } from './world.ts';

const numberIn = (text: string | undefined) =>
  text === undefined || !/^\d/.test(text) ? undefined : Number.parseFloat(text);
const match = (pattern: string, text = '') => numberIn(new RegExp(pattern, 'm').exec(text)?.[1]);

/** The released score in the output of `slip`. */
export const scoreInLedger = (text: string, lab: LabId) =>
  match(`^Lab ${lab.slice(3)} .* Score: (\\S+)`, text);

/** Reads the numbers in everything that `deadline` wrote. */
export function readOutputs(folder: string) {
  const read = (path: string) => readFileSync(join(folder, path), 'utf8');
  const table = (path: string) => parse<Record<string, string>>(read(path), { bom: true, columns: true });
  const [labs, grades, canvas] = [
    table('report/csv/labs.csv'),
    table('report/csv/grades.csv'),
    table('export-filled.csv'),
  ];
  const json: {
    students: {
      login: string;
      isFinal: boolean;
      labs: { isFinal: boolean; released?: { as?: { points?: string } } }[];
    }[];
  } = JSON.parse(read('report/report.json'));
  const overview = read('report/index.html')
    .split('<tr')
    .map((row) =>
      [...row.matchAll(/<td.*?>(.*?)<\/td>/g)].map(([, cell = '']) => cell.replace(/<.*?>/g, '')),
    );

  const of = ({ id, login, repository }: Student, lab: LabId) => {
    const [index, number] = [LABS.indexOf(lab), lab.slice(3)];
    const row = required(labs.find((one) => one.login === login && one.lab === lab));
    const grade = required(grades.find((one) => one.login === login));
    const inCanvas = canvas.find((one) => one.ID === String(id));
    const inJson = required(json.students.find((one) => one.login === login));
    const page = repository[lab].pages.get(`${lab}.md`);
    const file = `feedback/personal/${login}.html`;
    return {
      ...{
        holdReason: required(row.open),
        flags: required(row.flags),
        limit: required(row.limit),
        status: row.status,
        isPassed: row.passed === 'passed',
        isOpen: row.passed === 'open',
        hasOutdatedPoints: row.flags.includes('was made for a score'),
        daysLate: Number(row.daysLate),
      },
      current: {
        'labs.csv': numberIn(row.score),
        'grades.csv': numberIn(grade[lab]),
        'index.html': numberIn(required(overview.find((cells) => cells[1] === String(id)))[2 + index]),
      },
      released: {
        'labs.csv': numberIn(row.released),
        'grades.csv': numberIn(grade[`${lab}Released`]),
        'report.json': numberIn(inJson.labs[index]?.released?.as?.points),
        ledger: scoreInLedger(read(`report/ledgers/${login.toLowerCase()}.txt`), lab),
      },
      canvas: numberIn(inCanvas?.[`Lab ${number} (${number})`]),
      hasLabPage: page !== undefined,
      labPage: match('\\*\\*(\\S+) of 100 points', page),
      isPassedOnPage: /\*\*\S+ of 100 points: passed/.test(page ?? ''),
      scoresPage: match(`^\\| Lab ${number} \\| (\\S+)`, repository.lab3.pages.get('scores.md')),
      personalFile: match(`^\\| Lab ${number} \\| (\\S+)`, existsSync(join(folder, file)) ? read(file) : ''),
      labPart: grade.labPart === 'open' ? undefined : grade.labPart === 'passed',
      isFinal: inJson.isFinal,
      isLabFinal: inJson.labs[index].isFinal,
      final: grade.finalGrade,
      letter: grade.letter,
      labGrade: numberIn(grade.labGrade),
      canvasLabGrade: numberIn(inCanvas?.['Lab grade (5)']),
    };
  };
  return { of, canvasColumns: Object.keys(canvas[0] ?? {}) };
}
