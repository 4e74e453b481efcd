/** The tables of decisions other than `adjustments.csv`, and what their rows mean. */

import * as z from 'zod';
import { parseLabId } from '../../../../course/policy/lab-id.ts';
import { parseValidJson } from '../../../../files/json.ts';
import { parseDateOrTime } from '../../../../files/times.ts';
import type { Cells, DecisionRecord } from './records.ts';

interface Columns {
  /** Those of a new file, before `RECORD_COLUMNS`. */
  readonly header: readonly string[];
  /** What a row is about, by `columnKey`. */
  readonly matter: readonly string[];
  /** What it decides. */
  readonly value: readonly string[];
  /** What it decides if the columns of `value` are empty. */
  readonly otherValue?: readonly string[];
  /** Further columns that only `record` fills. */
  readonly details?: readonly string[];
  /** Whether a matter can have only one such row. */
  readonly isExclusive?: (row: Cells) => boolean;
}

export const SUBMISSION_COLUMNS = [
  'lab',
  'owner',
  'repository',
  'commit',
  'submittedAt',
  'timeSource',
  'sequence',
  'codeHash',
  'writtenAt',
] as const;
/** Few terms have a push from outside a group, so a typed table gets these columns with the first one. */
export const OUTSIDER_COLUMNS = ['writtenBy', 'ownWorkAt'] as const;

export const CONFIRMATIONS = 'confirmations.csv';

export const CONFIRMATION_COLUMNS = ['lab', 'login', 'anomaly', 'reason', 'by', 'at'] as const;

/** The records of changes to other tables, and of files that were renamed. */
export const FILE_EDITS = 'file-edits.csv';

export const DECIDED_TABLES: Readonly<Record<string, Columns>> = {
  'confirmations.csv': { header: CONFIRMATION_COLUMNS, matter: ['lab', 'login', 'anomaly'], value: [] },
  'extensions.csv': {
    header: ['lab', 'login', 'until', 'reason', 'days', 'from'],
    matter: ['lab', 'login'],
    value: ['until'],
    otherValue: ['days', 'from'],
  },
  'exemptions.csv': { header: ['lab', 'login', 'reason'], matter: ['lab', 'login'], value: [] },
  'choices.csv': {
    header: ['lab', 'owner', 'commit', 'reason'],
    matter: ['lab', 'owner'],
    value: ['commit'],
    details: ['work'],
    isExclusive: () => true,
  },
  'repositories.csv': {
    header: ['lab', 'owner', 'repository'],
    matter: ['lab', 'owner'],
    value: ['repository'],
    isExclusive: () => true,
  },
  'submissions.csv': {
    header: [...SUBMISSION_COLUMNS, ...OUTSIDER_COLUMNS],
    matter: ['lab', 'owner', 'repository', 'commit'],
    value: ['submittedat', 'timesource'],
    details: ['isNew', 'isBranch', 'earlierTime', 'earlierTimeSource'],
    isExclusive: ({ commit, timesource }) => !commit || timesource === 'staff',
  },
  'renames.csv': { header: ['old', 'new'], matter: ['old'], value: ['new'], isExclusive: () => true },
  'left.csv': { header: ['login'], matter: ['login'], value: [] },
  [FILE_EDITS]: {
    header: ['file', 'before', 'after', 'movedTo', 'checksum'],
    matter: ['file', 'before'],
    value: ['after', 'movedto'],
  },
};

export interface Meaning extends Pick<DecisionRecord, 'cells' | 'value'> {
  readonly matter: string;
  /** The matter and the value. */
  readonly decision: string;
}

/** Equal texts for rows that decide the same, also after a spreadsheet saved them. */
export function meaningOf(file: string, cells: Cells): Meaning {
  const textOf = (columns: readonly string[] = []): string =>
    JSON.stringify(
      columns.map((name) => {
        const text = cells[name]?.trim() ?? '';
        if (name === 'lab') return parseLabId(text);
        if (!['until', 'from', 'submittedat'].includes(name)) return text.toLowerCase();
        return parseDateOrTime(text).value?.replace(/(?<=T\d\d:\d\d):00$/, '') ?? text;
      }),
    );
  const matter = `${file} ${textOf(DECIDED_TABLES[file]?.matter)}`;
  const value = textOf(valueColumns(file, cells));
  return { cells, matter, value, decision: `${matter} ${value}` };
}

function valueColumns(file: string, cells: Cells): readonly string[] {
  const { value = [], otherValue = value } = DECIDED_TABLES[file] ?? {};
  return value.some((name) => cells[name]) ? value : otherValue;
}

/** The filled cells of a row, as the columns `before` and `after` of `FILE_EDITS` have them. */
export function rowInEdit(text = ''): Cells {
  return parseValidJson(text, z.record(z.string(), z.string())) ?? {};
}

/** The cells that say what a row decides, and why. */
export function meaningCells({ table, cells }: Pick<DecisionRecord, 'table' | 'cells'>): Cells {
  const { matter = [] } = DECIDED_TABLES[table] ?? {};
  const value = valueColumns(table, cells);
  return Object.fromEntries(
    Object.entries(cells).filter(([name]) => [...matter, ...value, 'reason'].includes(name)),
  );
}
