const DAY_MS = 86_400_000;

/** Amounts by `slip days`, `lab grade` or `Lab 3`. */
type Cost = Record<string, number>;

function costIn(text: string): Cost {
  const parts = text.matchAll(
    /([\d.]+)(?: slip day|(?:%| points?) of your (?:score in )?(lab grade|Lab \d+))/g,
  );
  return Object.fromEntries([...parts].map(([, amount, name = 'slip days']) => [name, Number(amount)]));
}

/** Reads one lab's table as a student would, for a push at a local time such as `2020-02-07T12:00`. Ignores the last day. */
export function namedCost(table: string, local: string): Cost | undefined {
  const at = Date.parse(`${local}Z`);
  const rows = [...table.matchAll(/^\| \w{3} (\d+ \w+) (\d\d:\d\d) \| (.*) \|$/gm)].map(
    ([, day, time, text]) => ({
      by: Date.parse(`${day} ${local.slice(0, 4)} ${time}:59 UTC`),
      text,
    }),
  );
  const before = rows.findLast(({ by }) => by < at);
  const next = rows.find(({ by }) => at <= by);
  const [base, further] = before?.text.split(', and ') ?? [];
  const daily = next ? further?.replace('one more', '1 slip day') : /^\| later \| (.*)/m.exec(table)?.[1];
  if (!daily) return next && costIn(next.text.split(', and ')[0]);
  const cost = costIn(base);
  for (const [name, amount] of Object.entries(costIn(daily)))
    cost[name] = (cost[name] ?? 0) + amount * Math.ceil((at - before.by) / DAY_MS);
  return cost;
}
