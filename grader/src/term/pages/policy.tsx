import { courseRules } from '../../course/rules/rules.ts';
import { DataTable } from '../../feedback/viewer/page/data-table.tsx';
import { platformsIn } from '../gradebook/gradebook.ts';
import type { Page } from './frame/page.tsx';
import type { View } from './frame/site-view.tsx';

/** The policy, with an anchor for each line. */
export function policyPage(view: View): Page {
  return {
    title: 'Rules',
    body: (
      <>
        <h1>Rules</h1>
        <p>The rules as students read them.</p>
        {courseRules(view.term.book.course, platformsIn(view.term.book.folder)).map(
          ({ title, table, rules }, section) => (
            <>
              <h2>{title}</h2>
              {table && (
                <DataTable
                  id={`rules-${section}`}
                  label={title}
                  rows={table.rows}
                  columns={table.header.map((name, index) => ({
                    title: name,
                    cell: (row: readonly string[]) => row[index],
                  }))}
                />
              )}
              <ul>
                {rules.map((rule) => (
                  <li>{rule}</li>
                ))}
              </ul>
            </>
          ),
        )}
        <h2>Settings</h2>
        <p>
          The <code>course.json</code> of this report. Numbers in the report link to the lines below.
        </p>
        <ol class="policy">
          {view.policy.text
            .replace(/\n$/, '')
            .split('\n')
            .map((line, index) => (
              <li id={`L${index + 1}`}>
                <a href={`#L${index + 1}`}>{index + 1}</a>
                <code>{line}</code>
              </li>
            ))}
        </ol>
      </>
    ),
  };
}
