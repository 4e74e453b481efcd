/** The handout in the page: where its stages, requirements and hints are, and which file a stage begins with. */
import type { Exercise } from '../../exercise.ts';
import { type Selection, selectionOfStage } from './selection.ts';

export interface HandoutActions {
  /** Without a word, all checks run. */
  readonly check: (only: string | undefined) => void;
  readonly enlarge: (picture: HTMLImageElement) => void;
}

export class Handout {
  readonly #exercise: Exercise;
  readonly #article: HTMLElement;

  constructor(exercise: Exercise, article: HTMLElement) {
    this.#exercise = exercise;
    this.#article = article;
  }

  /** Makes its buttons and pictures work. */
  connect({ check, enlarge }: HandoutActions): void {
    for (const button of this.#checkButtons())
      button.addEventListener('click', () => check(button.dataset.check || undefined));

    for (const picture of this.#article.querySelectorAll<HTMLImageElement>('img:not(a img)')) {
      const button = Object.assign(document.createElement('button'), {
        type: 'button',
        className: 'enlarge',
      });

      button.addEventListener('click', () => enlarge(picture));
      picture.replaceWith(button);
      button.append(picture);
    }
  }

  /** Undefined if the word is neither a stage nor on a button of the handout. */
  selectionOf(only: string): Selection | undefined {
    const named = this.#exercise.stages.findIndex((stage) => stage.only === only);
    if (named >= 0) return { only, stage: named };
    const button = this.#buttonOf(only);
    if (button === undefined) return undefined;
    const stage = this.#exercise.stages.findLastIndex((_, i) => isBefore(this.#headingOf(i), button));
    return { only, stage: Math.max(0, stage) };
  }

  /** What to work on once a selection passes. Undefined after the last stage. */
  after({ only, stage }: Selection): Selection | undefined {
    const { stages } = this.#exercise;
    if (only === stages[stage]?.only)
      return stage + 1 < stages.length ? selectionOfStage(this.#exercise, stage + 1) : undefined;
    const words = [...new Set(this.#checkButtons().map(({ dataset }) => dataset.check))];
    const word = words[words.indexOf(only) + 1];
    const next = word ? this.selectionOf(word) : undefined;
    return next?.stage === stage ? next : selectionOfStage(this.#exercise, stage);
  }

  /** On a phone, this scrolls the whole page. */
  scrollTo(selection: Selection): void {
    this.#textOf(selection)[0]?.scrollIntoView({ block: 'start' });
  }

  /** Like `scrollTo`, but a phone goes on showing the result. */
  scrollPaneTo(selection: Selection): void {
    if (this.#article.scrollHeight > this.#article.clientHeight) this.scrollTo(selection);
  }

  /** The first of the visitor's files that the text of a selection names, or whose function or class it names. */
  firstFileOf(selection: Selection): string | undefined {
    const { starter, given } = this.#exercise;
    const files = starter.filter(({ path }) => !given.includes(path));
    const quoted = this.#textOf(selection).flatMap((block) =>
      [...block.querySelectorAll('code')].map(({ textContent }) => textContent ?? ''),
    );
    const named = quoted.flatMap((text) => files.filter(({ path }) => `/${text}`.endsWith(`/${path}`)));
    const exporting = quoted.flatMap((text) => {
      const declaration = new RegExp(`^export (async )?(function|class) ${/^\w*/.exec(text)?.[0]}[ (<]`, 'm');
      return files.filter((file) => declaration.test(file.text));
    });
    return (named[0] ?? exporting[0])?.path;
  }

  hasRequirement(id: string): boolean {
    return this.#requirement(id) !== undefined;
  }

  /** The address of the run that shows what goes wrong without a requirement. */
  exampleOf(id: string): string | undefined {
    return this.#requirement(id)?.querySelector<HTMLAnchorElement>('a[href*="example="]')?.href;
  }

  /** Marks one requirement as broken, or none. Only the handout's own pane scrolls to it. */
  mark(id: string | undefined): void {
    this.#article.querySelector('.broken')?.classList.remove('broken');
    const item = id === undefined ? undefined : this.#requirement(id);
    item?.classList.add('broken');
    if (item) this.#article.scrollTo({ top: item.offsetTop - this.#article.clientHeight / 3 });
  }

  showRequirement(id: string): void {
    const item = this.#requirement(id);
    item?.setAttribute('tabindex', '-1');
    focusInView(item);
  }

  hasHints(stage: number): boolean {
    return this.#firstHint(stage) !== undefined;
  }

  /** The hints stay folded: their titles say which one to read. */
  showHints(stage: number): void {
    focusInView(this.#firstHint(stage)?.querySelector('summary') ?? undefined);
  }

  #firstHint(stage: number): Element | undefined {
    return this.#textOf(selectionOfStage(this.#exercise, stage)).find((block) => block.matches('details'));
  }

  /** The blocks of a stage. Those of a word end with its button, and begin after the button or the stage's heading before it. */
  #textOf({ only, stage }: Selection): readonly Element[] {
    const blocks = [...this.#article.children];
    const isStage = only === this.#exercise.stages[stage]?.only;
    const button = isStage || only === undefined ? undefined : this.#buttonOf(only);
    const heading = this.#headingOf(stage);
    if (button === undefined) {
      const next = this.#headingOf(stage + 1);
      return blocks.filter((block) => !isBefore(block, heading) && (!next || isBefore(block, next)));
    }
    const upToButton = blocks.filter((block) => isBefore(block, button));
    const previous = this.#checkButtons().findLast((one) => isBefore(one, button));
    const start = upToButton.findLastIndex(
      (block) => block === heading || (previous && block.contains(previous)),
    );
    return upToButton.slice(Math.max(0, start));
  }

  #headingOf(stage: number): Element | undefined {
    const heading = document.getElementById(this.#exercise.stages[stage]?.anchor ?? '');
    return heading === null || heading === this.#article ? undefined : heading;
  }

  #requirement(id: string): HTMLElement | undefined {
    return this.#article.querySelector<HTMLElement>(`li[id="${CSS.escape(id)}"]`) ?? undefined;
  }

  #buttonOf(only: string): HTMLElement | undefined {
    return this.#checkButtons().find(({ dataset }) => dataset.check === only);
  }

  #checkButtons(): HTMLElement[] {
    return [...this.#article.querySelectorAll<HTMLElement>('button[data-check]')];
  }
}

/** An element also comes before its own content. */
function isBefore(first: Element | undefined, second: Element | undefined): boolean {
  if (first === undefined || second === undefined) return false;
  return (first.compareDocumentPosition(second) & Node.DOCUMENT_POSITION_FOLLOWING) !== 0;
}

function focusInView(element: HTMLElement | undefined): void {
  element?.scrollIntoView({ block: 'center' });
  element?.focus({ preventScroll: true });
}
