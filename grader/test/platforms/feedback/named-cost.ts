/** Amounts by `slip days`, `lab grade` or `Lab 3`. */
type Cost = Record<string, number>;

export function costIn(text: string): Cost {
  const parts = text.matchAll(
    /([\d.]+)(?: slip day|(?:%| points?) of your (?:score in )?(lab grade|Lab \d+))/g,
  );
  return Object.fromEntries([...parts].map(([, amount, name = 'slip days']) => [name, Number(amount)]));
}

/** Reads one lab's table as a student would: the cells after the date, for a push at a local time such as `2020-02-07T12:00`. */
export function cellsOn(table: string, local: string): string[] | undefined {
  const row = [...table.matchAll(/^\| \w{3} (\d+ \w+) (\d\d:\d\d) \| (.*) \|$/gm)].find(
    ([, day, time]) => Date.parse(`${local}Z`) <= Date.parse(`${day} ${local.slice(0, 4)} ${time}:59 UTC`),
  );
  return row?.[3].split(' | ');
}

export function namedCost(table: string, local: string): Cost | undefined {
  const cells = cellsOn(table, local);
  return cells && costIn(cells[0]);
}
