/** Sorts and filters tables in the browser. Pages are also usable without it. */
export const SCRIPT = `
for (const table of document.querySelectorAll('table[data-sorts]')) {
  const body = table.tBodies[0];
  const heads = [...table.tHead.rows[0].cells];
  const key = (row, index) => row.cells[index].dataset.sort ?? row.cells[index].textContent.trim();
  heads.forEach((head, index) => {
    const button = head.querySelector('button');
    button?.addEventListener('click', () => {
      const up = head.getAttribute('aria-sort') !== 'ascending';
      for (const other of heads) other.removeAttribute('aria-sort');
      head.setAttribute('aria-sort', up ? 'ascending' : 'descending');
      const rows = [...body.rows].map((row) => [key(row, index), row]);
      rows.sort(([a], [b]) => {
        if (a === '' || b === '') return a === b ? 0 : a === '' ? 1 : -1;
        const [x, y] = [Number(a), Number(b)];
        const order = Number.isNaN(x) || Number.isNaN(y) ? a.localeCompare(b, 'en') : x - y;
        return up ? order : -order;
      });
      body.append(...rows.map(([, row]) => row));
    });
  });
}
const search = document.querySelector('input[type=search]');
const searched = [...document.querySelectorAll('tr[data-search]')];
for (const chips of document.querySelectorAll('.chips')) {
  const buttons = [...chips.querySelectorAll('button')];
  for (const button of buttons)
    button.addEventListener('click', () => {
      for (const other of buttons) other.setAttribute('aria-pressed', String(other === button));
      update();
    });
}
function showMatches(row, words) {
  row.querySelector('.match')?.remove();
  const texts = row.dataset.search.split('\\n').filter((text) => words.some((word) => text.toLowerCase().includes(word)));
  if (row.hidden || texts.length === 0) return;
  const pattern = new RegExp('(' + words.map((word) => word.replace(/[^\\w\\x80-\\uffff]/g, '\\\\$&')).join('|') + ')', 'i');
  const line = Object.assign(document.createElement('small'), { className: 'match' });
  for (const [index, part] of texts.join(' · ').split(pattern).entries())
    line.append(index % 2 === 0 ? part : Object.assign(document.createElement('mark'), { textContent: part }));
  row.cells[0].append(line);
}
function update() {
  const words = (search?.value ?? '').toLowerCase().split(/\\s+/).filter(Boolean);
  for (const table of new Set(searched.map((row) => row.closest('table')))) {
    // The table may be far below the search field, so the rest of the page makes room.
    table.closest('main')?.classList.toggle('searching', words.length > 0);
    const chips = document.querySelector('.chips[data-table="' + table.id + '"]');
    const rows = [...table.tBodies[0].rows];
    const found = rows.filter((row) => words.every((word) => row.dataset.search.toLowerCase().includes(word)));
    const listOf = ({ dataset: { filter } }) =>
      found.filter((row) => filter === undefined || row.dataset.filters.split(' ').includes(filter));
    for (const button of chips.querySelectorAll('button')) button.lastChild.textContent = listOf(button).length;
    const shown = new Set(listOf(chips.querySelector('[aria-pressed=true]')));
    for (const row of rows) {
      row.hidden = !shown.has(row);
      showMatches(row, words);
    }
    chips.querySelector('output').textContent = words.length === 0 ? '' : shown.size + ' found';
  }
}
if (search !== null) {
  search.value = new URLSearchParams(location.search).get('q') ?? '';
  search.addEventListener('input', update);
  search.form.addEventListener('submit', (event) => {
    if (searched.length === 0) return;
    event.preventDefault();
    const [first, ...others] = searched.filter((row) => !row.hidden);
    if (first !== undefined && others.length === 0) first.querySelector('a').click();
  });
  document.addEventListener('keydown', (event) => {
    if (event.key !== '/' || event.target.closest('input, textarea')) return;
    event.preventDefault();
    search.focus();
  });
  update();
}
`;
