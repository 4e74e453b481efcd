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
function update() {
  const words = (search?.value ?? '').toLowerCase().split(/\\s+/).filter(Boolean);
  for (const table of new Set(searched.map((row) => row.closest('table')))) {
    const chips = document.querySelector('.chips[data-table="' + table.id + '"]');
    const filter = chips?.querySelector('[aria-pressed=true]').dataset.filter;
    const rows = [...table.tBodies[0].rows];
    for (const row of rows)
      row.hidden = !(
        (filter === undefined || row.dataset.filters.split(' ').includes(filter)) &&
        words.every((word) => row.dataset.search.includes(word))
      );
    const output = chips?.querySelector('output');
    if (output) output.textContent = words.length === 0 ? '' : rows.filter((row) => !row.hidden).length + ' found';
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
