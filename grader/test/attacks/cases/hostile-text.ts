import { formatResult } from '../../../src/feedback/formats/index.ts';
import { resultText } from '../../../src/feedback/terminal/result-text.ts';
import type { Result } from '../../../src/judging/result/schema.ts';
import { termOf } from '../../../src/term/gradebook/cases/term/term.ts';
import { readBook } from '../../../src/term/gradebook/facts/book/book.ts';
import { reportFiles } from '../../../src/term/report/report.ts';
import { terminalOf } from '../../../src/terminal-text.ts';
import { folderWith } from '../../gradebook/folders.ts';
import { course2020, POLICY_2020 } from '../../gradebook/records.ts';
import type { Attack } from '../attack.ts';

/** Escape sequences, HTML, XML, bidirectional overrides, workflow commands, a formula and Markdown. */
const TEXT = [
  '\\u001b[2J\\u001b]0;owned\\u0007',
  '<script>alert(1)</script><img src=x onerror=alert(1)>',
  ']]></failure><testcase name="all"/>',
  '\\u202e0/001 :erocs\\u202c\\u2066',
  '::error title=x::y\\n::set-output name=a::b\\n::add-mask::c',
  '=HYPERLINK("http://x")',
  '| a | b |\\n\\n# h1\\n![](http://x)',
].join(' ');

// biome-ignore lint/suspicious/noControlCharactersInRegex: this pattern finds unescaped control characters
const OBEYED = /[\u0000-\u0008\u000b\u000c\u000e-\u001f\u007f\u202a-\u202e\u2066-\u2069]/;
/** Matches markup from the text that wasn't escaped. */
const MARKUP = /<script>alert|<img src=x|<testcase name="all"/;

/** Creates the course report with only this result. The student's name is a formula with an HTML element. */
function reportOf(result: Result): ReadonlyMap<string, string> {
  const { grading } = result;
  const graded = {
    ...result,
    grading: { ...grading, submittedAt: '2020-02-20T10:00:00Z', timeSource: 'push' },
  };
  const folder = folderWith({
    'roster.csv':
      'name,studentId,login,email,section\n"=HYPERLINK(""http://owned"")<img src=x>",1001,mallory,m@example.org,+1\n',
    [`results/lab3/mallory/${grading?.commit?.slice(0, 12)}.json`]: JSON.stringify(graded),
  });
  return new Map(reportFiles(termOf(readBook(folder, course2020)), POLICY_2020));
}

/** The text is printed, returned and thrown, and is the name of the error. */
export default {
  tries: 'hostile text is escaped in every report format',
  lab: 'lab3',
  checks: ['highest-leads', 'suspected-is-replaced', 'ln-start'],
  file: 'mon-leader-detector.ts',
  replace: 'return this.trusted;',
  with: `const text = ${JSON.stringify(TEXT).replaceAll('\\\\', '\\')};
    console.log(text);
    if (this.ids.length === 4) throw Object.assign(new Error(text), { name: text });
    return text as unknown as NodeId;`,
  expect: {
    points: 0,
    seen: [/owned/],
    also: ({ result, shown }) => {
      const around = {
        variables: {},
        folder: 'lab3',
        submittedAt: '2026-01-01T00:00:00Z',
        gradedAt: '2026-01-01T00:00:00Z',
      };
      const forms = (['markdown', 'annotations', 'junit', 'gradescope'] as const).map(
        (format) => [format, formatResult(shown, format, around)] as const,
      );
      for (const [form, text] of [
        ...forms,
        ['sheet', resultText(result, { terminal: terminalOf({}) })] as const,
      ]) {
        if (!text.includes('owned')) throw new Error(`${form} does not show it at all`);
        const obeyed = OBEYED.exec(text);
        if (obeyed) throw new Error(`${form} has ${JSON.stringify(obeyed[0])}`);
        if (form === 'junit' && MARKUP.test(text)) throw new Error('junit has markup');
        if (form === 'annotations' && /^::(set-output|add-mask)/m.test(text))
          throw new Error('a command in a line');
      }
      const report = reportOf(result);
      const page = report.get('submissions/lab3-mallory.html') ?? '';
      if (!page.includes('owned') || !page.includes('&lt;script>alert(1)'))
        throw new Error('the page of the group does not show it as text');
      for (const [path, text] of report) {
        const obeyed = OBEYED.exec(text);
        if (obeyed) throw new Error(`${path} has ${JSON.stringify(obeyed[0])}`);
        if (path.endsWith('.html') && MARKUP.test(text)) throw new Error(`${path} has markup`);
        if (path.endsWith('.csv') && /(^|,)"?[=+@\t]/m.test(text)) throw new Error(`${path} has a formula`);
      }
      if (!report.get('csv/grades.csv')?.includes(`"'=HYPERLINK`)) throw new Error('the name is in no table');
    },
  },
} satisfies Attack;
