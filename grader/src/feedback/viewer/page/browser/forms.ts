/**
 * Sends the forms of a served page. A refused form stays as it is, and shows why. After an accepted one, the next page shows its result
 * in the element `[data-results]`. The tab remembers its own results, so the server needn't tell tabs apart.
 */
import { type Reply, WANTS_REPLY } from '../reply.ts';
import {
  askBeforeLeaving,
  forgetTyped,
  keepSavedTexts,
  keepTyped,
  restoreTyped,
  store,
  stored,
} from './typed.ts';

const MAX_CHANGES = 50;
const GONE =
  'The server didn’t answer. If it has stopped, start it again, open its new address in another tab, and check whether this was recorded.';

/** What this tab has sent to one server. */
interface Sent {
  /** Newest first. */
  readonly changes: readonly NonNullable<Reply['change']>[];
  readonly tasks: readonly string[];
  /** The reply that no page has shown yet. */
  readonly fresh?: Reply;
}

const results = document.querySelector<HTMLElement>('[data-results]');
const KEY = `sent ${results?.dataset.results}`;
const readSent = (): Sent => stored<Sent>(KEY, { changes: [], tasks: [] });
/** The form that awaits its reply or its next page, and the button that sent it. */
let sending:
  | { readonly form: HTMLFormElement; readonly submitter: HTMLElement | null; readonly label: string }
  | undefined;

function notice(text: string, role: 'status' | 'alert'): HTMLElement {
  const element = document.createElement('p');
  element.className = role === 'alert' ? 'notice refusal' : 'notice';
  element.setAttribute('role', role);
  element.textContent = text;
  return element;
}

function showResults(bar: HTMLElement, homeless: readonly string[]): void {
  const { changes, tasks, fresh } = readSent();
  const failed = [...bar.querySelectorAll<HTMLElement>('[data-task]')].filter(({ dataset }) =>
    tasks.includes(dataset.task ?? ''),
  );
  for (const element of failed) element.hidden = false;
  store(KEY, { changes, tasks: tasks.filter((id) => failed.every(({ dataset }) => dataset.task !== id)) });
  if (homeless.length > 0)
    bar.append(
      notice(['You typed this into a form that no longer applies:', ...homeless].join('\n'), 'alert'),
    );
  if (fresh?.message) bar.append(notice(fresh.message, 'status'));
  const [last, ...earlier] = changes.map(({ html }) => html);
  bar.insertAdjacentHTML('beforeend', last ?? '');
  if (earlier.length > 0)
    bar.insertAdjacentHTML(
      'beforeend',
      `<details><summary>Earlier changes</summary>${earlier.join('')}</details>`,
    );
  bar.classList.toggle('fresh', fresh !== undefined || failed.length + homeless.length > 0);
}

/** Resolves to the reply, or to why there is none. */
async function post(form: HTMLFormElement, submitter: HTMLElement | null): Promise<Reply | string> {
  const body = new URLSearchParams({ [WANTS_REPLY]: 'yes' });
  for (const [name, value] of new FormData(form, submitter)) body.append(name, String(value));
  // `form.action` would be the field of that name.
  const address = form.getAttribute('action') ?? location.pathname;
  const response = await fetch(address, { method: 'POST', body }).catch(() => undefined);
  if (response?.ok) return response.json();
  if (response?.status === 400) return (await response.text()).trim();
  askBeforeLeaving();
  return GONE;
}

function accept(form: HTMLFormElement, reply: Reply): void {
  const { changes, tasks } = readSent();
  const others = changes.filter(({ id }) => id !== reply.undone && id !== reply.change?.id);
  store(KEY, {
    changes: (reply.change ? [reply.change, ...others] : others).slice(0, MAX_CHANGES),
    tasks: tasks.concat(reply.task ?? []),
    fresh: reply,
  });
  forgetTyped(form);
  window.onbeforeunload = null;
  if (reply.next === undefined) location.reload();
  else location.assign(reply.next);
}

function removeRefusals(): void {
  for (const old of document.querySelectorAll('form > .refusal')) old.remove();
}

function refuse(form: HTMLFormElement, reason: string): void {
  removeRefusals();
  keepSavedTexts(form);
  const refusal = notice(reason, 'alert');
  // The server may have replaced this part of the page meanwhile.
  (form.isConnected ? form : results)?.append(refusal);
  refusal.scrollIntoView({ block: 'nearest' });
}

async function onSubmit(event: SubmitEvent): Promise<void> {
  const { target: form, submitter } = event;
  if (!(form instanceof HTMLFormElement) || !form.matches('[method=post]')) return;
  event.preventDefault();
  if (sending?.form === form && sending.submitter === submitter) return;
  // The first reply loads another page, which would never show the second.
  if (sending)
    return refuse(form, `Not done: “${sending.label}” is still running. Try again when it has finished.`);
  const label = submitter?.textContent ?? '';
  sending = { form, submitter, label };
  removeRefusals();
  if (submitter?.dataset.busy) submitter.textContent = submitter.dataset.busy;
  const reply = await post(form, submitter).catch(() => GONE);
  if (typeof reply !== 'string') return accept(form, reply);
  sending = undefined;
  if (submitter?.dataset.busy) submitter.textContent = label;
  refuse(form, reply);
}

/** The second click of a double click can land on the next page, where another button has that place. */
function onClick(event: MouseEvent): void {
  if (
    event.detail > 1 &&
    event.target instanceof Element &&
    event.target.closest('[method=post] [type=submit]')
  )
    event.preventDefault();
}

export function handleForms(): void {
  if (results === null) return;
  showResults(results, restoreTyped());
  addEventListener('input', keepTyped);
  addEventListener('click', onClick);
  addEventListener('submit', onSubmit);
  // A page that the browser kept for its back button is out of date.
  addEventListener('pageshow', ({ persisted }) => persisted && location.reload());
}
