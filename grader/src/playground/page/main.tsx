/**
 * The page for solving a lab: one screen with the handout, the editor and the result.
 *
 * `shell.tsx` is what the HTML already has, and `screen.tsx` fills it. `parts/checks.ts` runs the checks, `parts/handout.ts` finds places in the
 * handout, and `result/` shows a result.
 */
import { Checker } from '../checking/checker.ts';
import type { Exercise } from '../exercise.ts';
import { TabWork } from '../work/tab-work.ts';
import { Screen } from './screen.tsx';

const exercise = JSON.parse(document.getElementById('exercise')?.textContent ?? '') as Exercise;
new Screen(exercise, new TabWork(exercise), new Checker(exercise)).start();
