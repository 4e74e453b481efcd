import type { ComponentChildren } from 'preact';
import { plainText } from '../../../plain-text.ts';

export interface Column<T> {
  readonly title: string;
  readonly cell: (row: T) => ComponentChildren;
  /** The sort key. The default is the text of the cell. Empty keys are last. */
  readonly sort?: (row: T) => string | number;
  readonly numeric?: boolean;
  /** `w` prevents line breaks, `wide` is for sentences. */
  readonly fit?: 'w' | 'wide';
  /** Its cells are the headings of their rows. */
  readonly isHeading?: boolean;
  readonly isOmitted?: boolean;
}

interface TableProps<T> {
  /** If a table has an id, readers can sort it. */
  readonly id?: string;
  readonly columns: readonly Column<T>[];
  readonly rows: readonly T[];
  readonly class?: string;
  /** The texts by which the page's search field finds a row. It shows those that match. */
  readonly search?: (row: T) => readonly string[];
  /** Buttons that show only some rows. */
  readonly filters?: readonly Filter<T>[];
}

export interface Filter<T> {
  readonly title: string;
  readonly holds: (row: T) => boolean;
}

export function Table<T>({ id, columns: all, rows, class: name, search, filters = [] }: TableProps<T>) {
  const columns = all.filter(({ isOmitted }) => !isOmitted);
  const isSorted = id !== undefined;
  const matching = (row: T) => filters.flatMap(({ holds }, index) => (holds(row) ? index : [])).join(' ');
  return (
    <table id={id} class={name} data-sorts={isSorted ? true : undefined}>
      <thead>
        <tr>
          {columns.map(({ title, numeric }) => (
            <th scope="col" class={numeric ? 'n' : undefined}>
              {isSorted ? <button type="button">{title}</button> : title}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr
            data-search={
              search === undefined
                ? undefined
                : plainText([...new Set(search(row))].filter(Boolean).join('\n'))
            }
            data-filters={filters.length === 0 ? undefined : matching(row)}
          >
            {columns.map(({ cell, sort, numeric, fit, isHeading }) =>
              isHeading ? (
                <th scope="row">{cell(row)}</th>
              ) : (
                <td
                  class={numeric ? 'n' : fit}
                  data-sort={sort === undefined ? undefined : String(sort(row))}
                >
                  {cell(row)}
                </td>
              ),
            )}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** A sortable table that scrolls if it is too wide. */
export function DataTable<T>(props: TableProps<T> & { readonly id: string; readonly label: string }) {
  const { id, label, rows, filters = [] } = props;
  const shown = filters
    .map(({ title, holds }, index) => ({ title, index, count: rows.filter(holds).length }))
    .filter(({ count }) => count > 0);
  return (
    <>
      {shown.length === 0 && props.search === undefined ? null : (
        <fieldset class="chips" data-table={id}>
          <legend class="hidden">{`Show ${label.toLowerCase()}`}</legend>
          <button type="button" aria-pressed="true">
            All <span>{rows.length}</span>
          </button>
          {shown.map(({ title, index, count }) => (
            <button type="button" aria-pressed="false" data-filter={index}>
              {title} <span>{count}</span>
            </button>
          ))}
          <output aria-live="polite" class="soft" />
        </fieldset>
      )}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users must be able to scroll the table */}
      <section class="scroll" tabIndex={0} aria-label={label}>
        <Table {...props} />
      </section>
    </>
  );
}
