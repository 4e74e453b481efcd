import { labName } from '../../course/policy/lab-id.ts';
import { Table } from '../../feedback/viewer/page/data-table.tsx';
import { type StudentLabEntry, seenIn } from '../gradebook/gradebook.ts';
import type { NextStep, StepLine } from '../status/next-step.ts';
import { formatMoment, headlineOf, linesOf } from '../status/next-step.ts';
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
  const lines = (step: NextStep): StepLine[] =>
    linesOf(
      { ...step, commands: step.commands.filter(([name]) => !view.isServed || name !== 'report') },
      view.given,
    );
  return (
    <>
      <h2>{headlineOf(next, view.term.book.course.timeZone)}</h2>
      {view.isServed && next.steps.some(({ task }) => task === 'enter-exam') && (
        <p>
          <a href={`${view.up}../exam/index.html`}>Open the list of exams</a>
        </p>
      )}
      {lines(next).map(({ text, isCommand }) => (
        <p>{isCommand ? <code>{text}</code> : text}</p>
      ))}
      {also.map((step) => (
        <p>
          Also {step.text}.{' '}
          {lines(step).map(({ text, isCommand }, index, all) => (
            <>
              {isCommand && all[index - 1]?.isCommand && ' or '}
              {isCommand ? <code>{text}</code> : ` ${text} `}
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
