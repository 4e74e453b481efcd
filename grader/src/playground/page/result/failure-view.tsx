/** One failure: its sentence and rule, the ways to its line and its requirement, its picture, and the excerpt of the code. */
import type { JSX } from 'preact';
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { Explanation } from '../../../feedback/explanation/explanation.ts';
import { HEADING, layOut } from '../../../feedback/picture/draw/layout.ts';
import { Legend } from '../../../feedback/picture/draw/legend.tsx';
import { Heading, PictureView } from '../../../feedback/picture/draw/picture-view.tsx';
import type { Picture } from '../../../feedback/picture/row.ts';
import { costOf, type ReportItem } from '../../../feedback/terminal/findings.ts';
import { LineLink } from '../../../feedback/viewer/code/line-link.tsx';
import { Prose } from '../../../feedback/viewer/code/prose.tsx';
import { deciding } from '../../../feedback/viewer/explanation/chain-view.tsx';
import { ExplanationView, MAX_SENTENCE } from '../../../feedback/viewer/explanation/explanation-view.tsx';
import type { PageData } from '../../../feedback/viewer/failure-page/page-data.ts';

import { formatFailure } from '../../../judging/result/failure-text.ts';
import type { Result } from '../../../judging/result/schema.ts';
import { formatCount, label, plainText } from '../../../plain-text.ts';
import type { OpenFailure } from '../parts/checks.ts';
import type { ResultActions } from './actions.ts';
import { FindingTitle } from './finding-title.tsx';
import { Printed } from './prints.tsx';

interface FailureProps {
  readonly finding: ReportItem;
  readonly open: OpenFailure;
  readonly result: Result;
  /** The index of its check's stage. */
  readonly stage: number;
  readonly actions: ResultActions;
}

/** The notes in a picture that don't explain themselves. */
const GLOSSARY = {
  'last write': 'the step that last changed a value that the failing step used',
  'last progress': 'after this step, the run came no closer to its goal',
};

export function FailureView(props: FailureProps): JSX.Element {
  const { finding, open, result } = props;
  const { page, isLoading } = open;
  return (
    <section class={finding.isWarning ? 'failure mild' : 'failure'}>
      {page?.explanation ? (
        <Explained {...props} page={page} explanation={page.explanation} />
      ) : (
        <div class="claim">
          <h3>
            <FindingTitle {...{ finding, result }} />
          </h3>
          <p>
            {isLoading
              ? 'Looking for the cause in your code…'
              : label(finding.failure ? formatFailure(finding.failure) : finding.check.title, MAX_SENTENCE)}
          </p>
        </div>
      )}
      {finding.checks.length > 1 && (
        <p class="soft">{`The same bug fails ${formatCount(finding.checks.length - 1, 'more check')}.`}</p>
      )}
    </section>
  );
}

interface ExplainedProps extends FailureProps {
  readonly page: PageData;
  readonly explanation: Explanation;
}

function Explained(props: ExplainedProps): JSX.Element {
  const { finding, result, page, explanation, stage, actions } = props;
  const { sentence, values, picture, rule } = explanation;
  const cost = costOf(finding, result);
  const rest = { ...explanation, sentence: '', values: undefined, picture: undefined, rule: undefined };
  const code = <ExplanationView explanation={rest} files={page.files} context={2} />;
  // Where the line is known, the steps before it matter less.
  const isCodeFirst = explanation.marks.length > 0 || finding.failure?.kind === 'thrown';
  return (
    <>
      <div class="claim">
        <div class="claim-head">
          <h3>
            <FindingTitle {...{ finding, result }} />
            {cost && ` · ${cost}`}
          </h3>
          {(page.trace || page.recording || page.history) && (
            <button type="button" class="step-through" onClick={() => actions.showRun(page, redStepOf(page))}>
              {page.trace || page.history ? 'Step through the run' : 'Step through the calls'}
            </button>
          )}
        </div>
        <ExplanationView explanation={{ sentence, values, calls: [], chain: [], marks: [] }} />
        {rule && (
          <p>
            <Prose text={rule} />
          </p>
        )}
        <Ways {...props} />
      </div>
      {isCodeFirst && code}
      {picture && <FittedPicture picture={picture} onSelect={(step) => actions.showRun(page, step)} />}

      {!isCodeFirst && code}
      {page.prints?.length ? <Printed title="Printed in this run" lines={page.prints} isOpen /> : null}
      {actions.handout.hasHints(stage) && (
        <p class="soft">
          Stuck?{' '}
          <button type="button" class="link" onClick={() => actions.handout.showHints(stage)}>
            The handout has hints
          </button>
        </p>
      )}
    </>
  );
}

/** The step that the picture draws in red, if it has one. */
function redStepOf({ explanation, wrong }: PageData): number | undefined {
  const steps = explanation?.picture?.rows.flatMap((row) => (row.isWrong ? row.steps : [])) ?? [];
  return (steps.find(({ step }) => step === wrong?.step) ?? steps.at(-1))?.step;
}

/** Where to go from a failure. They stand above the picture, which can be longer than the pane. */
function Ways({ page, explanation, actions }: ExplainedProps): JSX.Element {
  const { handout } = actions;
  const { marks, chain, requirement } = explanation;
  const place = marks[0] ?? deciding(chain[0]?.lines ?? []) ?? page.place;
  const id = requirement?.id;
  const example = id && handout.exampleOf(id);
  return (
    <p class="ways">
      {place && (
        <LineLink path={place.path} line={place.line}>
          {`${plainText(place.path)}:${place.line}`}
        </LineLink>
      )}
      {id && handout.hasRequirement(id) && (
        <button type="button" class="link" onClick={() => handout.showRequirement(id)}>
          {`Requirement ${id}`}
        </button>
      )}
      {page.history && (
        <button type="button" class="link" onClick={() => actions.showRun(page, 'history')}>
          Client history
        </button>
      )}
      {example && (
        <a
          href={example}
          target="_blank"
          rel="noopener"
          title="Watch what goes wrong without this requirement"
        >
          Example
        </a>
      )}
    </p>
  );
}

interface PictureProps {
  readonly picture: Picture;
  readonly onSelect: (step: number) => void;
}

/** The picture is laid out for the width of the pane instead of being scaled, so its text stays readable. */
function FittedPicture({ picture, onSelect }: PictureProps): JSX.Element {
  const box = useRef<HTMLDivElement>(null);
  const [width, setWidth] = useState(0);
  useLayoutEffect(() => {
    const element = box.current as HTMLDivElement;
    // `clientWidth` may be rounded up.
    const measure = (): void => setWidth(element.clientWidth - 1);
    const resizes = new ResizeObserver(measure);
    measure();
    resizes.observe(element);
    return () => resizes.disconnect();
  }, []);
  const layout = useMemo(() => {
    if (width <= 0) return undefined;
    const columns = layOut(picture, width, 'dense');
    return columns.width <= width ? columns : layOut(picture, width, 'stacked');
  }, [picture, width]);
  return (
    <div class="fitted" ref={box}>
      {layout && (
        <>
          <svg
            class="picture names"
            width={layout.width}
            height={HEADING}
            viewBox={`0 ${-HEADING} ${layout.width} ${HEADING}`}
            aria-hidden="true"
          >
            <Heading layout={layout} />
          </svg>
          <PictureView layout={layout} sight={{ from: 0, to: layout.height }} onSelect={onSelect} />
          <Legend layout={layout} />
          {Object.entries(GLOSSARY)
            .filter(([term]) => picture.rows.some(({ note }) => note.includes(term)))
            .map(([term, meaning]) => (
              <p key={term} class="legend">
                <span>
                  <b>{term}</b>: {meaning}
                </span>
              </p>
            ))}
        </>
      )}
    </div>
  );
}
