import { render } from 'preact';
import DEBUGGER_STYLE from '../../debugger/debugger.css?inline';
import EXPLANATION_STYLE from '../../explanation/explanation.css?inline';
import HISTORY_STYLE from '../../history/history.css?inline';
import type { PageData } from '../page-data.ts';
import { RUN_PAGE_STYLE } from '../style.ts';
import { App } from './app.tsx';
import { chosenPage, MissingExample } from './example-menu.tsx';

const written = JSON.parse(document.getElementById('data')?.textContent ?? '') as PageData;
const style = document.createElement('style');
style.textContent = RUN_PAGE_STYLE + EXPLANATION_STYLE + HISTORY_STYLE + DEBUGGER_STYLE;
document.head.append(style);
const root = document.getElementById('root');
let shownQuery: string | undefined;
showChosenPage();
window.addEventListener('popstate', showChosenPage);

function showChosenPage(): void {
  if (root === null || location.search === shownQuery) return;
  shownQuery = location.search;
  const data = chosenPage(written);
  if (written.examples) document.title = `${data?.check ?? 'No such example'} – ${(data ?? written).lab}`;
  render(data ? <App key={shownQuery} data={data} /> : <MissingExample data={written} />, root);
}
