/** The programs of the harness as one bundle, for assignment repositories: most of their code is the same. Each loads only its part. */
export { author, declaredIn } from './describe-checks.ts';

/** The judge. */
export async function run(beforeEnd: () => void): Promise<void> {
  await (await import('./judge.ts')).run(beforeEnd);
}

export const cluster = (): Promise<unknown> => import('./cluster.ts');
export const stepper = (): Promise<unknown> => import('./interactive.ts');
export const editor = (): Promise<unknown> => import('./editor-checks.ts');
