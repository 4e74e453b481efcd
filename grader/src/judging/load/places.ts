import type { Outcome, SourceMap, Trace } from 'harness/core';
import type { StepDetails } from 'harness/trace';
import type { Outline } from '../result/outline.ts';
import type { CheckFailure } from '../result/schema.ts';

type Place = NonNullable<CheckFailure['place']>;
type Frames = NonNullable<Outcome['failure']>['frames'];

/** Finds the places in the student's files of positions in one bundle, and of the names of functions. */
export class Places {
  readonly #map: SourceMap | undefined;
  readonly #outline: Outline;

  constructor(map: SourceMap | undefined, outline: Outline) {
    this.#map = map;
    this.#outline = outline;
  }

  /** Frames outside the student's files are left out. */
  ofFrames(frames: Frames): Place[] {
    const places = this.#map?.places(frames) ?? [];
    return places.map((at) => ({ ...at, fn: this.#innermostFunction(at)?.name ?? at.fn }));
  }

  ofDeclaration(name: string | undefined): Place | undefined {
    const known = this.#outline.find((one) => one.name === name);
    return known && { path: known.path, line: known.line, column: known.column, fn: known.name };
  }

  /** Gives each step the declaration of its handler, and the lines that requested its effects. */
  inTrace(trace: Trace): Trace {
    const steps = trace.steps.map((step) =>
      step.details === undefined ? step : { ...step, details: this.#inStep(step.details) },
    );
    return { ...trace, steps };
  }

  #inStep({ handler, entered, asked, ...rest }: StepDetails): StepDetails {
    const first = entered && this.#ofFrame(entered);
    const at =
      this.ofDeclaration(first?.fn) ?? first ?? this.ofDeclaration(handler) ?? this.#ofOnlyMethod(handler);
    return {
      ...rest,
      ...(handler !== undefined && { handler }),
      ...(at && { entered: at }),
      ...(asked && { asked: asked.map((frame) => frame && this.#ofFrame(frame)) }),
    };
  }

  #ofFrame(frame: Frames[number]): NonNullable<StepDetails['entered']> {
    return this.ofFrames([frame])[0] ?? frame;
  }

  /** A check can wrap the student's node in its own class. The name of the method is then enough, if only one class has it. */
  #ofOnlyMethod(handler: string | undefined): Place | undefined {
    const method = handler?.split('.').at(-1);
    const known = this.#outline.filter(({ name }) => name.endsWith(`.${method}`));
    return known.length === 1 ? this.ofDeclaration(known[0]?.name) : undefined;
  }

  #innermostFunction({ path, line }: Pick<Place, 'path' | 'line'>): Outline[number] | undefined {
    return this.#outline
      .filter((known) => known.path === path && known.line <= line && line <= known.endLine)
      .sort((a, b) => a.line - b.line)
      .at(-1);
  }
}
