import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { casRegister, checkLinearizability, keyValue, toolRoot } from 'harness/runtime';
import { parseEtcdLog } from './histories/etcd-log.ts';
import { parseKeyValueLog } from './histories/key-value-log.ts';

const WARM_UP_RUNS = 10;
const RUNS = 9;
const NAME_WIDTH = 45;

/** Porcupine's times below this are mostly noise. */
const MIN_PORCUPINE_MS = 5;

interface Row {
  readonly name: string;
  readonly isCorrect: boolean;
  readonly steps: number;
  readonly ms: number;
  readonly porcupineMs: number;
  readonly note: string;
}

/**
 * Prints the CPU time of the linearizability checker for each recorded history, which depends less on other load than the elapsed
 * time: the median of 9 runs in ms, without parsing, and after 10 runs to warm up, because Porcupine is compiled ahead of time.
 * Porcupine's times on one core come from `verdicts.tsv`, so ratios are only comparable on a similar machine.
 * The goal is half of Porcupine's time, in total and for each history that takes Porcupine more than 5 ms.
 *
 * Returns exit code 1 if a verdict is wrong or there are no histories, which are not part of this repository.
 */
export function benchLinearizability(): number {
  const folder = join(toolRoot(), '..', 'shared', 'data', 'linearizability');
  const groups = ['', 'many-clients'].map((group) => measureAll(folder, group));
  const rows = groups.flat();
  if (rows.length === 0) {
    console.log(`Nothing to measure: there are no recorded histories in ${folder}.`);
    return 1;
  }
  console.log(`${'history'.padEnd(NAME_WIDTH)}     steps    CPU ms  porcupine   ratio`);
  rows.forEach(print);
  const slow = rows.filter(({ porcupineMs }) => porcupineMs > MIN_PORCUPINE_MS);
  console.log();
  print(total('total', rows));
  print(total(`total above ${MIN_PORCUPINE_MS} ms`, slow));
  const ratios = slow.map(({ ms, porcupineMs }) => ms / porcupineMs);
  console.log(`highest ratio above ${MIN_PORCUPINE_MS} ms: ${formatRatio(Math.max(...ratios))}`);
  console.log("Porcupine's times were recorded in another run, so the ratios are only a rough guide.");
  console.log('* Porcupine used two cores');
  return rows.every(({ isCorrect }) => isCorrect) ? 0 : 1;
}

/** Measures the histories that `verdicts.tsv` of the group lists. */
function measureAll(folder: string, group: string): Row[] {
  const verdicts = join(folder, group, 'verdicts.tsv');
  if (!existsSync(verdicts)) return [];
  const [header = [], ...lines] = readFileSync(verdicts, 'utf8')
    .trim()
    .split(/\r?\n/)
    .map((line) => line.split('\t'));
  return lines.map((line) => measure(folder, group, new Map(header.map((name, i) => [name, line[i] ?? '']))));
}

function measure(folder: string, group: string, fields: ReadonlyMap<string, string>): Row {
  const field = (name: string) => fields.get(name) ?? '';
  const file = join(group, field('file'));
  const model = field('model');
  const check = createCheck(readFileSync(join(folder, file), 'utf8'), model);
  const times: number[] = [];
  for (let i = 0; i < WARM_UP_RUNS; i++) check();
  for (let i = 0; i < RUNS; i++) {
    const start = process.cpuUsage();
    check();
    const { user, system } = process.cpuUsage(start);
    times.push((user + system) / 1000);
  }
  const found = check();
  const hasOneCore = field('porcupine_ms_1core') !== '-';
  return {
    name: `${file} ${model.replace(/^etcd-register$/, '')}`,
    isCorrect: found.verdict === (field('verdict') === 'linearizable' ? 'ok' : 'illegal'),
    steps: found.steps,
    ms: times.sort((a, b) => a - b)[Math.floor(RUNS / 2)] ?? 0,
    porcupineMs: Number(field(hasOneCore ? 'porcupine_ms_1core' : 'porcupine_ms_2cores')),
    note: hasOneCore ? '' : '*',
  };
}

function createCheck(
  text: string,
  model: string,
): () => { readonly verdict: string; readonly steps: number } {
  if (model === 'etcd-register') {
    const history = parseEtcdLog(text);
    return () => checkLinearizability(casRegister, history);
  }
  const history = parseKeyValueLog(text);
  return () => checkLinearizability(keyValue, history, { partition: model !== 'kv-unpartitioned' });
}

function total(name: string, rows: readonly Row[]): Row {
  const sum = (value: (row: Row) => number) => rows.reduce((all, row) => all + value(row), 0);
  return {
    name: `${name}, ${rows.length} histories`,
    isCorrect: true,
    steps: sum(({ steps }) => steps),
    ms: sum(({ ms }) => ms),
    porcupineMs: sum(({ porcupineMs }) => porcupineMs),
    note: '',
  };
}

/** Two decimals, or as many as two significant digits need. */
export function formatRatio(ratio: number): string {
  return ratio > 0 && ratio < 0.1 ? ratio.toPrecision(2) : ratio.toFixed(2);
}

function print({ name, isCorrect, steps, ms, porcupineMs, note }: Row): void {
  const ratio = formatRatio(ms / porcupineMs);
  console.log(
    `${name.padEnd(NAME_WIDTH)} ${String(steps).padStart(9)} ${ms.toFixed(3).padStart(9)} ${porcupineMs.toFixed(3).padStart(10)} ` +
      `${ratio.padStart(7)}${note}${isCorrect ? '' : ' WRONG VERDICT'}`,
  );
}
