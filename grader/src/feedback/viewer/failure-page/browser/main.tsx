import { render } from 'preact';
import { PICTURE_STYLE } from '../../../picture/draw/style.ts';
import CODE_STYLE from '../../code/code.css?inline';
import DEBUGGER_STYLE from '../../debugger/debugger.css?inline';
import EXPLANATION_STYLE from '../../explanation/explanation.css?inline';
import HISTORY_STYLE from '../../history/history.css?inline';
import LOG_STYLE from '../../logs/logs.css?inline';
import THEME from '../../page/theme.css?inline';
import STATE_STYLE from '../../states/states.css?inline';
import DOCKED_STYLE from '../docked.css?inline';
import EXAMPLE_STYLE from '../example.css?inline';
import LECTURE_STYLE from '../lecture.css?inline';
import type { PageData } from '../page-data.ts';
import PAGE_STYLE from '../run-page.css?inline';
import { App } from './app.tsx';
import { chosenPage, MissingExample } from './example-menu.tsx';

const written = JSON.parse(document.getElementById('data')?.textContent ?? '') as PageData;
const style = document.createElement('style');
style.textContent =
  THEME +
  CODE_STYLE +
  PICTURE_STYLE +
  EXPLANATION_STYLE +
  HISTORY_STYLE +
  LOG_STYLE +
  STATE_STYLE +
  PAGE_STYLE +
  DEBUGGER_STYLE +
  DOCKED_STYLE +
  EXAMPLE_STYLE +
  LECTURE_STYLE;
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
