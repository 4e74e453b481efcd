/** The programs of the harness as one bundle, for assignment repositories: most of their code is the same. Each loads only its part. */
export { author, declaredIn } from './describe-checks.ts';

export const judge = (): Promise<unknown> => import('./judge.ts');
export const cluster = (): Promise<unknown> => import('./cluster.ts');
export const stepper = (): Promise<unknown> => import('./interactive.ts');
export const editor = (): Promise<unknown> => import('./editor-checks.ts');
