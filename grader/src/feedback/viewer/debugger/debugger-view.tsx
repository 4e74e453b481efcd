import { groupsOf } from 'harness/trace';
import { Fragment, type JSX } from 'preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { formatCount, formatNumber, label } from '../../../plain-text.ts';
import { EditorLink, Highlighted, type StudentFiles } from '../code/code-view.tsx';
import { callersOf, type Frame, type Frames, isSameFunction } from './frames.ts';
import { type ListedLine, listingOf, type Statement } from './listing.ts';

/** The visit that the debugger shows, and the ways to another one. */
export interface Debugging extends StudentFiles {
  readonly frames: Frames;
  readonly visit: number | undefined;
  /** Whenever this is a new object, the line of the visit gets the focus. */
  readonly focus: object | undefined;
  /** Goes from one visit to another, so that Back returns. */
  readonly onFollow: (to: number, from: number) => void;
  /** Shows another pass of a loop, or another call of the function. */
  readonly onTurn: (to: number) => void;
  /** Absent if there is nothing to return to. */
  readonly onBack: (() => void) | undefined;
}

interface Props {
  readonly debugging: Debugging;
  readonly visit: number;
  readonly frame: Frame;
}

/** In characters. */
const MAX_NAME = 60;
const MAX_VALUE = 200;
/** Of a deep recursion, the breadcrumb has only the innermost callers. */
const MAX_CALLERS = 6;

/** One call of a function: the lines that ran, with their values. The page must include code.css and debugger.css. */
export function DebuggerView({ debugging }: { readonly debugging: Debugging }): JSX.Element | null {
  const { frames, visit = -1, focus } = debugging;
  const frame = frames.byVisit.get(visit);
  const box = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    const line = box.current?.querySelector<HTMLElement>('[aria-current=location]');
    const pane = box.current;
    if (!line || !pane) return;
    // Only the code scrolls, so that the step's text stays in view.
    const [inner, outer] = [line.getBoundingClientRect(), pane.getBoundingClientRect()];
    if (inner.top < outer.top + outer.height / 4 || inner.bottom > outer.bottom)
      pane.scrollTop += inner.top - outer.top - outer.height / 2;
    if (focus !== undefined) line.focus();
  }, [frame, focus]);
  if (frame === undefined) return null;
  const props = { debugging, visit, frame };
  return (
    <section class="debugger" aria-label="Code that ran" ref={box}>
      <Heading {...props} />
      <Listing key={frame.visits[0]} {...props} />
      <OtherFunctions {...props} />
    </section>
  );
}

function Heading({ debugging, visit, frame }: Props): JSX.Element {
  const { frames, editorUrl, onFollow, onTurn, onBack } = debugging;
  const { name, path, step } = frame.call;
  const callers = callersOf(frame, frames);
  const names = callers.map((at) => frames.byVisit.get(at)?.call.name ?? '');
  const firstShown = Math.max(0, callers.length - MAX_CALLERS);
  const calls = (frames.byStep.get(step) ?? []).filter(({ call }) => isSameFunction(call, frame.call));
  return (
    <div class="debugger-heading">
      <button type="button" disabled={onBack === undefined} onClick={onBack}>
        ← back
      </button>
      <nav aria-label="Callers">
        {firstShown > 0 && '… › '}
        {callers.slice(firstShown).map((at, i) => (
          <Fragment key={at}>
            <button type="button" class="link" onClick={() => onFollow(at, visit)}>
              {nameAfter(i === 0 ? undefined : names[firstShown + i - 1], names[firstShown + i] ?? '')}
            </button>
            {' › '}
          </Fragment>
        ))}
        <b>{nameAfter(names.at(-1), name)}</b>
      </nav>
      <Turner
        noun="call"
        visits={calls.map(({ visits }) => visits[0] ?? visit)}
        shown={frame.visits[0] ?? visit}
        onTurn={onTurn}
      />
      <span class="file">
        {`${label(path, MAX_VALUE)} `}
        <EditorLink editorUrl={editorUrl} path={path} line={frames.recording.visits[visit]?.line ?? 1} />
      </span>
    </div>
  );
}

/** A method without its class, if that is the class of the function `before`. */
function nameAfter(before: string | undefined, name: string): string {
  const owner = name.slice(0, name.indexOf('.') + 1);
  return label(before?.startsWith(owner) ? name.slice(owner.length) : name, MAX_NAME);
}

function Listing(props: Props): JSX.Element {
  const { frame, visit } = props;
  const { frames, files } = props.debugging;
  const [opened, setOpened] = useState<readonly number[]>([]);
  const sections = useMemo(
    () => listingOf(frame, visit, frames.recording, files?.[frame.call.path] ?? ''),
    [frame, visit, frames, files],
  );
  return (
    <div class="code">
      {sections.map(({ lines, isFolded }, i) => {
        const isOpen = opened.includes(i);
        return (
          <Fragment key={i}>
            {isFolded && (
              <button
                type="button"
                class="fold"
                aria-expanded={isOpen}
                onClick={() => setOpened(isOpen ? opened.filter((one) => one !== i) : [...opened, i])}
              >
                {`${formatCount(lines.length, 'line')} did not run`}
              </button>
            )}
            {(!isFolded || isOpen) && lines.map((line) => <Line key={line.number} line={line} {...props} />)}
          </Fragment>
        );
      })}
    </div>
  );
}

function Line({ line, ...props }: Props & { readonly line: ListedLine }): JSX.Element {
  const { number, text, hasRun, statements } = line;
  const isSelected = props.debugging.frames.recording.visits[props.visit]?.line === number;
  return (
    <div
      class={hasRun ? 'listed ran' : 'listed'}
      data-at={`${number} ${label(props.frame.call.path, MAX_VALUE)}`}
      aria-current={isSelected ? 'location' : undefined}
      tabIndex={-1}
    >
      <span class="source" style={{ '--indent': `${text.search(/\S|$/) + 2}ch` }}>
        <i>{number}</i>
        {hasRun && <span class="unseen">ran</span>}
        <Highlighted text={text} />
      </span>
      {statements.map((statement) => (
        <Facts key={statement.visits[0]} statement={statement} number={number} {...props} />
      ))}
    </div>
  );
}

/** What a statement read in one of its lines. Its first line also has its passes, and the functions that it called. */
function Facts(
  props: Props & { readonly statement: Statement; readonly number: number },
): JSX.Element | null {
  const { debugging, frame, statement, number } = props;
  const { frames, onFollow, onTurn } = debugging;
  const { visits, shown, isInOtherPass } = statement;
  const visit = frames.recording.visits[shown];
  if (visit === undefined) return null;
  const isFirst = visit.line === number;
  const values = visit.values.filter(({ line }) =>
    line < visit.line || line > visit.endLine ? isFirst : line === number,
  );
  const inStep = isFirst ? (frames.byStep.get(frame.call.step) ?? []) : [];
  return (
    <span class="facts-of-line">
      {isFirst && isInOtherPass && <span>in another pass</span>}
      {values.map(({ name, text, from = -1 }, i) => {
        const origin = frames.byVisit.get(from)?.call;
        const content = (
          <>
            {`${label(name, MAX_NAME)} `}
            <b>{label(text, MAX_VALUE)}</b>
          </>
        );
        return origin === undefined ? (
          <span key={i} class="value">
            {content}
          </span>
        ) : (
          <button
            key={i}
            type="button"
            class="value"
            title={`Made in ${label(origin.path, MAX_VALUE)}:${frames.recording.visits[from]?.line}`}
            onClick={() => onFollow(from, shown)}
          >
            {content}
          </button>
        );
      })}
      <FunctionLinks {...props} visit={shown} targets={inStep.filter(({ call }) => call.caller === shown)} />
      {isFirst && <Turner noun="pass" visits={visits} shown={shown} onTurn={onTurn} />}
    </span>
  );
}

/** The functions of the step that neither the breadcrumb nor a line leads to. */
function OtherFunctions(props: Props): JSX.Element | null {
  const { frames } = props.debugging;
  const { frame } = props;
  const inStep = frames.byStep.get(frame.call.step) ?? [];
  const linked = [
    frame,
    ...callersOf(frame, frames).flatMap((at) => frames.byVisit.get(at) ?? []),
    ...inStep.filter(({ call }) => frames.byVisit.get(call.caller ?? -1) === frame),
  ];
  const others = inStep.filter(({ call }) => !linked.some((one) => isSameFunction(one.call, call)));
  return others.length === 0 ? null : (
    <p class="other-functions">
      Also ran <FunctionLinks {...props} targets={others} />
    </p>
  );
}

function FunctionLinks(props: Props & { readonly targets: readonly Frame[] }): JSX.Element {
  const { debugging, visit, frame: current, targets } = props;
  const byFunction = groupsOf(targets, ({ call }) => `${call.path}:${call.line}-${call.endLine}`);
  return (
    <>
      {byFunction.map(({ 0: { call, visits }, length: count }) => (
        <button
          key={visits[0]}
          type="button"
          class="link"
          onClick={() => debugging.onFollow(visits[0] ?? visit, visit)}
        >
          {`› ${nameAfter(current.call.name, call.name)}${count > 1 ? ` ×${formatNumber(count)}` : ''}`}
        </button>
      ))}
    </>
  );
}

interface TurnerProps extends Pick<Debugging, 'onTurn'> {
  readonly noun: string;
  readonly visits: readonly number[];
  readonly shown: number;
}

/** Buttons for the previous and the next repetition. They wrap around, so the last of many is one click away. */
function Turner({ noun, visits, shown, onTurn }: TurnerProps): JSX.Element | null {
  if (visits.length < 2) return null;
  const at = visits.indexOf(shown);
  const turn = (by: number) => () => onTurn(visits.at((at + by) % visits.length) ?? shown);
  return (
    <span class="turner">
      <button type="button" aria-label={`Previous ${noun}`} onClick={turn(-1)}>
        ‹
      </button>
      {`${noun} ${formatNumber(at + 1)} of ${formatNumber(visits.length)}`}
      <button type="button" aria-label={`Next ${noun}`} onClick={turn(1)}>
        ›
      </button>
    </span>
  );
}
