/** Keeps what was typed into a page's forms, and isn't saved yet, until the tab is closed. */

type Control = HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement;

interface Typed {
  /** The value that the page had from its server. */
  readonly base: string;
  readonly value: string;
  /** The button of its form. Only for text. */
  readonly button?: string | undefined;
}

const KEY = `typed ${location.pathname}`;
/** These hidden fields differ each time that a form is rendered. The others identify it. */
const PASSING = /^(form|basis|shown|label|commit-.*)$/;
/** The forms whose saved texts are kept too. */
const inDoubt = new Set<HTMLFormElement | null>();

export function stored<T>(key: string, initial: T): T {
  return JSON.parse(sessionStorage.getItem(key) ?? 'null') ?? initial;
}

export function store(key: string, value: unknown): void {
  sessionStorage.setItem(key, JSON.stringify(value));
}

/** By a name that is the same after a reload. */
function controls(): [string, Control][] {
  // A page can have the same form twice, such as for one check in two submissions.
  const counts = new Map<string, number>();
  return [...document.querySelectorAll('form[method=post]')].flatMap((form) => {
    const hidden = [...form.querySelectorAll<HTMLInputElement>('[type=hidden]')]
      .filter(({ name }) => !PASSING.test(name))
      .map(({ name, value }) => [name, value]);
    return [
      ...form.querySelectorAll<Control>('input:not([type=hidden], [type=radio]), textarea, select'),
    ].map((one): [string, Control] => {
      const name = JSON.stringify([hidden, one.name, isCheckbox(one) && one.value]);
      counts.set(name, (counts.get(name) ?? 0) + 1);
      return [`${name} ${counts.get(name)}`, one];
    });
  });
}

function isCheckbox(control: Control): control is HTMLInputElement & { readonly type: 'checkbox' } {
  return control.type === 'checkbox';
}

function typedIn(control: Control): Typed {
  if (isCheckbox(control)) return { base: String(control.defaultChecked), value: String(control.checked) };
  if (control instanceof HTMLSelectElement) {
    const initial = control.querySelector<HTMLOptionElement>('[selected]') ?? control.options[0];
    return { base: initial?.value ?? '', value: control.value };
  }
  const button = control.form?.querySelector('[type=submit]')?.textContent ?? '';
  return { base: control.defaultValue, value: control.value, button };
}

function isUnsaved(control: Control): boolean {
  const { base, value } = typedIn(control);
  return value !== base;
}

function toKeep(): (readonly [string, Typed])[] {
  return controls()
    .filter(([, one]) => isUnsaved(one) || (one instanceof HTMLTextAreaElement && inDoubt.has(one.form)))
    .map(([name, control]) => [name, typedIn(control)]);
}

export function hasUnsaved(): boolean {
  return controls().some(([, control]) => isUnsaved(control));
}

export function keepTyped(): void {
  store(KEY, toKeep());
}

/** For a form that is refused or out of date: another tab may have deleted the texts that this one has saved. */
export function keepSavedTexts(form: HTMLFormElement): void {
  inDoubt.add(form);
  keepTyped();
}

/** For a form that was accepted or discarded. */
export function forgetTyped(form: HTMLFormElement): void {
  const own = new Set(controls().flatMap(([name, control]) => (control.form === form ? name : [])));
  form.reset();
  inDoubt.delete(form);
  store(
    KEY,
    toKeep().filter(([name]) => !own.has(name)),
  );
}

/** Fills the forms again. Returns the texts whose form is gone. */
export function restoreTyped(): string[] {
  const all = new Map(controls());
  const homeless: string[] = [];
  for (const [name, typed] of stored<[string, Typed][]>(KEY, [])) {
    const control = all.get(name);
    if (control === undefined) {
      if (typed.button !== undefined) homeless.push(`${typed.button}: ${typed.value}`);
      continue;
    }
    if (isCheckbox(control)) control.checked = typed.value === 'true';
    else if (control instanceof HTMLTextAreaElement) control.value = joined(control.defaultValue, typed);
    else control.value = typed.value;
    control.closest('details')?.setAttribute('open', '');
  }
  keepTyped();
  return homeless;
}

/** If another tab has saved a text meanwhile, both stay. */
function joined(saved: string, { base, value }: Typed): string {
  if (saved === base || value.startsWith(saved)) return value;
  if (saved.startsWith(value)) return saved;
  const isContinued = saved.startsWith(base) && value.startsWith(base);
  return `${saved}\n${isContinued ? value.slice(base.length).trimStart() : value}`;
}

/** A new server has another address, whose pages can't read what this tab has kept. */
export function askBeforeLeaving(): void {
  window.onbeforeunload = (event) => {
    if (hasUnsaved()) event.preventDefault();
  };
}
