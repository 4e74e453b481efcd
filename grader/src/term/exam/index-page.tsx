import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { commandLine } from '../../course/command-line.ts';
import { byLabNumber, labName } from '../../course/policy/lab-id.ts';
import { type Column, Table } from '../../feedback/viewer/page/data-table.tsx';
import { renderDocument } from '../../feedback/viewer/page/document.tsx';
import { THEME } from '../../feedback/viewer/page/theme.ts';
import { readExactFile } from '../../files/csv.ts';
import { writeFile } from '../../files/write.ts';
import { plainText } from '../../plain-text.ts';
import { packetPath } from '../gradebook/folder/packet-files.ts';
import { pdfOf } from './pdf.ts';

const STYLE = `${THEME}
main{max-width:1000px;margin:0 auto;padding:24px 20px}body>footer{max-width:1000px;margin:0 auto;padding:0 20px 24px;color:var(--soft);font-size:13px}
h2 span{font-weight:400;margin-left:10px}
.scroll{overflow-x:auto}table{border-collapse:collapse;width:100%}
th,td{padding:7px 14px 7px 0;text-align:left;border-bottom:1px solid var(--line);vertical-align:baseline}
thead th{color:var(--soft);font-weight:500;font-size:13px}tbody th{font-weight:500;overflow-wrap:anywhere;min-width:100px}td a{margin-right:10px}td{white-space:nowrap}
@media(max-width:600px){th:nth-child(n+5),td:nth-child(n+5){display:none}}`;

/** A row of the marking sheet. */
interface IndexRow {
  readonly lab: string;
  readonly group: string;
  readonly name: string;
  /** Links by title. */
  readonly examiner: Links;
  readonly student: Links;
  readonly outcome: string;
  readonly points: string;
  readonly by: string;
}
type Links = readonly { readonly title: string; readonly href: string }[];

/** Writes `index.html`, which lists all packets in `folder` with the outcomes in the marking sheet. */
export function writeIndex(folder: string): void {
  const { rows } = readExactFile(join(folder, 'marking.csv'), []);
  const all = rows.map((row): IndexRow => {
    const [lab = '', group = '', login = ''] = row.cell('packet').split('/');
    const linksTo = (html: string): Links =>
      [
        { title: 'Page', href: html },
        { title: 'PDF', href: pdfOf(html) },
      ].filter(({ href }) => existsSync(join(folder, href)));
    const path = packetPath('', { lab, group, login });
    return {
      lab,
      group,
      name: row.cell('name') || login,
      examiner: linksTo(`${path}.html`),
      student: linksTo(`${path}.student.html`),
      outcome: row.cell('outcome'),
      points: row.cell('points'),
      by: row.cell('by'),
    };
  });
  writeFile(join(folder, 'index.html'), indexPage(all));
}

function indexPage(rows: readonly IndexRow[]): string {
  const labs = [...new Set(rows.map(({ lab }) => lab))].sort(byLabNumber);
  return renderDocument(
    'Oral exams',
    <>
      <h1>Oral exams</h1>
      <p class="soft">
        Enter outcomes in <code>marking.csv</code>, then run{' '}
        <code>{commandLine('oral', 'import marking.csv')}</code>.
      </p>
      {labs.map((lab) => {
        const own = rows.filter((row) => row.lab === lab).sort((a, b) => a.name.localeCompare(b.name, 'en'));
        const marked = own.filter(isMarked).length;
        return (
          <>
            <h2>
              {labName(lab)}
              <span class={marked === own.length ? 'ok' : 'soft'}>
                {marked} of {own.length} marked
              </span>
            </h2>
            {/* biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users must be able to scroll the table */}
            <section class="scroll" tabIndex={0} aria-label={`Packets of ${labName(lab)}`}>
              <Table rows={own} columns={COLUMNS} />
            </section>
          </>
        );
      })}
    </>,
    { style: STYLE },
  );
}

function isMarked({ outcome, points }: IndexRow): boolean {
  return outcome !== '' || points !== '';
}

/** Phones show only the first four. */
const COLUMNS: readonly Column<IndexRow>[] = [
  { title: 'Student', cell: ({ name }) => plainText(name), isHeading: true },
  { title: 'Packet', cell: ({ examiner, name }) => <LinkList links={examiner} of={`packet of ${name}`} /> },
  {
    title: 'Student’s copy',
    cell: ({ student, name }) => <LinkList links={student} of={`copy of ${name}`} />,
  },
  {
    title: 'Outcome',
    cell: (row) => {
      if (!isMarked(row)) return <span class="soft">open</span>;
      const text = [row.outcome.replace('-', ' '), row.points && `${row.points} points`].filter(Boolean);
      return <span class={row.outcome === 'passed' ? 'ok' : 'warn'}>{plainText(text.join(', '))}</span>;
    },
  },
  { title: 'Group', cell: ({ group }) => plainText(group) },
  { title: 'Examiner', cell: ({ by }) => plainText(by) },
];

function LinkList({ links, of }: { readonly links: Links; readonly of: string }) {
  return (
    <>
      {links.map(({ title, href }) => (
        <a href={encodeURI(href)} aria-label={plainText(`${title}: ${of}`)}>
          {title}
        </a>
      ))}
    </>
  );
}
