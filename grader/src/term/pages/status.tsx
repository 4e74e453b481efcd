import { labName } from '../../course/policy/lab-id.ts';
import { Table } from '../../feedback/viewer/page/data-table.tsx';
import { seenIn } from '../gradebook/age/sources.ts';
import type { StudentLabEntry } from '../gradebook/term.ts';
import type { NextStep } from '../status/next-step.ts';
import { commandsOf, formatMoment, headlineOf } from '../status/next-step.ts';
import {
  preconditionOf,
  STATUS_COLUMNS,
  statusCells,
  statusOf,
  WHY_DISPUTED,
  whyAwaited,
  whyNotFinal,
} from '../status/status.ts';
import type { View } from './frame/site-view.tsx';

/** The table of `deadline`. */
export function StatusTable({ view }: { readonly view: View }) {
  const { book } = view.term;
  const format = (at: number): string => formatMoment(at, book.course.timeZone);
  const rows = statusOf(view.term).labs.map((one) => ({
    lab: one.lab,
    cells: statusCells(one, seenIn(book).lines, format),
  }));
  type Row = (typeof rows)[number];
  return (
    <section class="scroll" aria-label="State of the labs">
      <Table
        rows={rows}
        columns={[
          {
            title: 'Lab',
            isHeading: true,
            cell: ({ lab }) => <a href={`labs/${lab}.html`}>{labName(lab)}</a>,
          },
          ...STATUS_COLUMNS.map((name, index) => ({
            title: name.replace(/^./, (first) => first.toUpperCase()),
            cell: ({ cells }: Row) => cells[index],
          })),
        ]}
      />
    </section>
  );
}

export function WhatIsNext({ view }: { readonly view: View }) {
  const { labs, next, also } = statusOf(view.term);
  const reasons = whyNotFinal(labs).concat(preconditionOf(view.term) ?? []);
  const commands = (step: NextStep): string[] =>
    commandsOf(
      { ...step, commands: step.commands.filter(([name]) => !view.isServed || name !== 'report') },
      view.given,
    );
  return (
    <>
      <h2>{headlineOf(next, view.term.book.course.timeZone)}</h2>
      {commands(next).map((line) => (
        <p>
          <code>{line}</code>
        </p>
      ))}
      {also.map((step) => (
        <p>
          Also {step.text}.{' '}
          {commands(step).map((line, index) => (
            <>
              {index > 0 && ' or '}
              <code>{line}</code>
            </>
          ))}
        </p>
      ))}
      {reasons.length > 0 && <p class="soft">{reasons.join(' ')}</p>}
    </>
  );
}

/** Why the labs of one student keep the grade from being final. */
export function AwaitedWork({
  view,
  labs,
}: {
  readonly view: View;
  readonly labs: readonly StudentLabEntry[];
}) {
  const { now, course } = view.term.book;
  const reasons = labs.map(({ work: { lab }, awaited, isDisputed, isFinal }) => ({
    lab,
    whyOpen:
      isDisputed && !isFinal
        ? WHY_DISPUTED
        : awaited && whyAwaited(Date.parse(now), course.timeZone, [{ awaited }]),
  }));
  return (
    <>
      {whyNotFinal(reasons).map((line) => (
        <p class="soft">{line}</p>
      ))}
    </>
  );
}
