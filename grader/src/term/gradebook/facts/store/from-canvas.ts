/** Stores what was read from Canvas. */

import { join } from 'node:path';
import { writeFile } from '../../../../files/write.ts';
import { groupBy } from '../../../lookup.ts';
import {
  CANVAS_FILE,
  type CanvasRemark,
  formatCanvasCourse,
  readCanvasCourse,
  type StoredCanvas,
} from '../tables/canvas-course.ts';
import { changeFolder } from './change.ts';

/** Writes the file only if `change` changes it. */
export function changeCanvasCourse(
  folder: string,
  change: (old: StoredCanvas) => Partial<StoredCanvas>,
): void {
  changeFolder(folder, () => {
    const old = readCanvasCourse(folder) ?? {
      address: '',
      columns: {},
      found: {},
      declined: [],
      remarks: [],
    };
    const text = formatCanvasCourse({ ...old, ...change(old) });
    if (text !== formatCanvasCourse(old)) writeFile(join(folder, CANVAS_FILE), text);
  });
}

/** Replaces the fields that the remarks have, also with undefined. */
export function recordRemarks(folder: string, remarks: readonly CanvasRemark[]): void {
  changeCanvasCourse(folder, (old) => ({
    remarks: [...groupBy([...old.remarks, ...remarks], ({ lab, login }) => `${lab} ${login}`).values()].map(
      (same) => Object.assign({}, ...same),
    ),
  }));
}
