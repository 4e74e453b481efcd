/** The script of the queue, the examiner's page and the student's window. The server renders all HTML. */
import { handleForms } from '../../../../feedback/viewer/page/browser/forms.ts';
import {
  askBeforeLeaving,
  forgetTyped,
  hasUnsaved,
  keepSavedTexts,
  keepTyped,
} from '../../../../feedback/viewer/page/browser/typed.ts';
import type { Action, News, View } from '../messages.ts';

const one = <T extends HTMLElement = HTMLElement>(selector: string): T | null =>
  document.querySelector<T>(selector);
const all = <T extends HTMLElement = HTMLElement>(selector: string): T[] => [
  ...document.querySelectorAll<T>(selector),
];

const { role, login = '', window: windowAddress } = one('[data-role]')?.dataset ?? {};
const desk = role === 'student' ? (new URLSearchParams(location.search).get('desk') ?? '') : ownDesk();
const outcomeForm = one<HTMLFormElement>('form.outcome');
let socket: WebSocket | undefined;
let view: View = { path: '', top: 1, chosen: '', text: '' };
/** A scroll that follows the other window must not be sent back. */
let followedTo: number | undefined;
let startedAt: number | undefined;

/** Each tab of an examiner has its own student window. */
function ownDesk(): string {
  const id = sessionStorage.getItem('desk') ?? crypto.randomUUID();
  sessionStorage.setItem('desk', id);
  return id;
}

function send(action: Action): void {
  socket?.send(JSON.stringify(action));
}

function showView(next: View, scrolls: boolean): void {
  view = next;
  for (const file of all('[data-file]')) file.hidden = file.dataset.file !== view.path;
  for (const tab of all('[data-tab]'))
    tab.setAttribute('aria-pressed', String(tab.dataset.tab === view.path));
  for (const line of all('.line')) line.classList.toggle('picked', line.dataset.at === view.chosen);
  const input = one<HTMLInputElement>('[name=text]');
  for (const control of all<HTMLInputElement>('.repair > *')) control.disabled = view.chosen === '';
  if (input !== null && input.value !== view.text) input.value = view.text;
  const files = one('.files');
  if (files === null || !scrolls) return;
  files.scrollTop = visibleLines()[view.top - 1]?.offsetTop ?? 0;
  followedTo = files.scrollTop;
}

function changeView(change: Partial<View>): void {
  showView({ ...view, ...change }, change.path !== undefined);
  send({ type: 'view', view });
}

function visibleLines(): HTMLElement[] {
  return all('[data-file]:not([hidden]) .line');
}

function take({ parts = {}, view: next, seconds, saved, isOutdated, isStale }: News): void {
  if (saved !== undefined) noteSaved(saved);
  if (isOutdated && outcomeForm !== null) keepSavedTexts(outcomeForm);
  if (isStale && outcomeForm !== null) forgetTyped(outcomeForm);
  if (isStale) location.reload();
  for (const [id, html] of Object.entries(parts)) {
    const element = document.getElementById(id);
    if (element !== null) element.innerHTML = html;
  }
  if ('asked' in parts) {
    // A long picture scrolls, and the step that a hint marks must be in sight.
    one('#asked')?.scrollTo(0, 0);
    one('#asked .event.wrong')?.scrollIntoView({ block: 'nearest' });
  }
  showView(next ?? view, next !== undefined || 'code' in parts);
  if (seconds !== undefined) startedAt = Date.now() - 1000 * seconds;
  showTime();
}

function noteSaved(saved: NonNullable<News['saved']>): void {
  for (const text of all<HTMLTextAreaElement>('textarea'))
    if (text.defaultValue !== saved[text.name]) text.defaultValue = saved[text.name] ?? '';
  keepTyped();
}

function showTime(): void {
  const clock = one('#clock');
  if (clock === null || startedAt === undefined) return;
  const seconds = Math.floor((Date.now() - startedAt) / 1000);
  clock.textContent = [Math.floor(seconds / 60), seconds % 60]
    .map((part) => String(part).padStart(2, '0'))
    .join(':');
  clock.classList.toggle('bad', seconds > 60 * Number(clock.dataset.minutes));
}

function onClick({ target, detail }: MouseEvent): void {
  // The second click of a double click would mark the next question.
  if (!(target instanceof Element) || (detail > 1 && target.closest('.marks') !== null)) return;
  const { action, tab, at } =
    target.closest<HTMLElement>('[data-action], [data-tab], [data-at]')?.dataset ?? {};
  if (action !== undefined) send(JSON.parse(action));
  if (action !== undefined) one('#others:popover-open')?.hidePopover();
  if (tab !== undefined) changeView({ path: tab, top: 1 });
  if (at === undefined || one('[name=text]') === null) return;
  changeView({ chosen: at, text: target.closest('.line')?.querySelector('code')?.textContent?.trim() ?? '' });
  one('[name=text]')?.focus();
}

function onInput({ target }: Event): void {
  if (!(target instanceof HTMLInputElement || target instanceof HTMLTextAreaElement)) return;
  const { name: field, value: text } = target;
  if (field === 'text') changeView({ text });
  if (field === 'note' || field === 'comment' || field === 'outcome') send({ type: 'enter', field, text });
}

function onScroll({ target }: Event): void {
  if (!(target instanceof HTMLElement) || !target.matches('.files') || target.scrollTop === followedTo)
    return;
  followedTo = undefined;
  const top = 1 + visibleLines().findIndex(({ offsetTop }) => offsetTop >= target.scrollTop);
  if (top !== view.top) changeView({ top });
}

function onSubmit(event: SubmitEvent): void {
  if (!(event.target instanceof Element) || !event.target.matches('.repair')) return;
  event.preventDefault();
  send({ type: 'repair', at: view.chosen, text: view.text });
}

function onKey({ target, key, ctrlKey, metaKey, altKey, repeat }: KeyboardEvent): void {
  const isTyping = target instanceof Element && target.matches('textarea, [name=text]');
  if (!isTyping && !ctrlKey && !metaKey && !altKey && !repeat) all('.marks button')[Number(key) - 1]?.click();
}

function onGone(): void {
  startedAt = undefined;
  one('#gone')?.removeAttribute('hidden');
  for (const control of all<HTMLInputElement>('button, input')) control.disabled = true;
  // A disabled text can't be copied.
  for (const text of all<HTMLTextAreaElement>('textarea')) text.readOnly = true;
  if (!hasUnsaved()) return;
  one('#saved')?.replaceChildren();
  one('#gone')?.append(' Copy your note and comment first: their last changes are not saved.');
  askBeforeLeaving();
}

handleForms();
for (const link of all<HTMLAnchorElement>('a.window')) link.href = `${windowAddress}?desk=${desk}`;
const address = new URL(role === 'student' ? 'ws' : '../ws', location.href);
address.protocol = location.protocol.replace('http', 'ws');
const form = one<HTMLInputElement>('.outcome [name=form]')?.value ?? '';
address.search = new URLSearchParams({ desk, login, form }).toString();
socket = new WebSocket(address);
socket.onmessage = ({ data }) => take(JSON.parse(data));
socket.onclose = onGone;
socket.onopen = () => {
  addEventListener('click', onClick);
  addEventListener('input', onInput);
  addEventListener('scroll', onScroll, true);
  addEventListener('submit', onSubmit);
  addEventListener('keydown', onKey);
  // Text may have been restored or typed before the connection was open.
  for (const text of all<HTMLTextAreaElement>('textarea'))
    if (text.value !== text.defaultValue) text.dispatchEvent(new Event('input', { bubbles: true }));
};
// A page that the browser keeps for its back button must not keep the student's window.
addEventListener('pagehide', () => socket?.close());
if (role === 'student') addEventListener('pageshow', ({ persisted }) => persisted && location.reload());
setInterval(showTime, 1000);
