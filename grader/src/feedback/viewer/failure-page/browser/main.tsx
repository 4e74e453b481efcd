import { render } from 'preact';
import { CODE_STYLE } from '../../code/style.ts';
import { DEBUGGER_STYLE } from '../../debugger/style.ts';
import { EXPLANATION_STYLE } from '../../explanation/style.ts';
import { HISTORY_STYLE } from '../../history/style.ts';
import { THEME } from '../../page/theme.ts';
import { DOCKED_STYLE } from '../docked-style.ts';
import type { PageData } from '../page-data.ts';
import { PAGE_STYLE } from '../page-style.ts';
import { App } from './app.tsx';
import { chosenPage } from './example-menu.tsx';

const written = JSON.parse(document.getElementById('data')?.textContent ?? '') as PageData;
const style = document.createElement('style');
style.textContent =
  THEME + CODE_STYLE + EXPLANATION_STYLE + HISTORY_STYLE + PAGE_STYLE + DEBUGGER_STYLE + DOCKED_STYLE;
document.head.append(style);
const root = document.getElementById('root');
let shownQuery: string | undefined;
showChosenPage();
window.addEventListener('popstate', showChosenPage);

function showChosenPage(): void {
  if (root === null || location.search === shownQuery) return;
  shownQuery = location.search;
  const data = chosenPage(written);
  if (data.examples) document.title = `${data.check} – ${data.lab}`;
  render(<App key={shownQuery} data={data} />, root);
}
