import { tmpdir } from 'node:os';
import { afterEach, expect, it, vi } from 'vitest';
import { recoverOptions } from '../../src/cli/parsing/npm-options.ts';
import { labCommands } from '../../src/cli/student/lab.ts';
import { quote, separator } from '../../src/course/shell-text.ts';
import { runCommand } from '../run-command.ts';

afterEach(() => vi.restoreAllMocks());

/** Sets the variables that npm 10.8.2 and 11.3.0 pass to a script. Returns the arguments in `line`. */
function fromNpm(line: string, settings: string): string[] {
  const args = line.split(' ');
  for (const name of Object.keys(process.env)) if (/^npm_/i.test(name)) vi.stubEnv(name, undefined);
  vi.stubEnv('npm_lifecycle_event', args[0]);
  for (const [key, value = 'true'] of settings.split(' ').map((one) => one.split('=')))
    vi.stubEnv(`npm_config_${key}`, value);
  return args;
}

it.each([
  ['--check', 'lab3', 'check'],
  ['--check', 'lab3', 'check watch='],
  ['--check --verbose --json', 'lab3', 'json check loglevel=verbose'],
  ['--check --seed 5', 'lab3 5', 'check seed'],
  ['--check --runs 2 --seed 5', 'lab3 5', 'check seed runs=2'],
  ['--replay a-check', 'lab3 a-check', 'replay'],
  ['--serve http 8080', 'lab2 http 8080', 'serve'],
  ['--check --own-lab3', 'lab4', 'check own_lab3'],
])('recovers and prints %s from "%s" and "%s"', (typed, line, settings) => {
  const print = vi.spyOn(console, 'error').mockReturnValue();
  expect(recoverOptions(labCommands(), fromNpm(line, settings)).slice(1)).toEqual(typed.split(' '));
  expect(print).toHaveBeenCalledWith(expect.stringContaining(`"--" ${typed}`));
  expect(print).toHaveBeenCalledWith(expect.stringContaining('--only'));
});

it.each([
  ['lab3 5 2', 'check seed runs', 'npm run lab3 "--" --check --runs RUNS --seed SEED'],
  ['lab3 junit', 'check', 'npm run lab3 "--" --check'],
  ['lab4 junit', 'check own_lab3', 'npm run lab4 "--" --check'],
  ['lab3', 'check seed', '--seed requires'],
  ['lab3', 'check seed=1\n\n2', '--seed requires'],
  ['skeletons', 'check', 'npm run skeletons "--" --check'],
])('rejects "%s" with %j', async (line, settings, advice) => {
  const { stderr, exitCode } = await runCommand(tmpdir(), ...fromNpm(line, settings));
  expect(stderr).toContain(advice);
  expect(exitCode).toBe(2);
});

it('ignores the settings of npm if options arrived, or if they are for another script', () => {
  expect(recoverOptions(labCommands(), fromNpm('lab3 --check', 'json'))).toEqual(['lab3', '--check']);
  expect(recoverOptions(labCommands(), ['lab4'])).toEqual(['lab4']);
});

it.each([
  ['win32', 'C:\\Ada L\\lab\\', '"--" "C:/Ada L/lab/"'],
  ['win32', '.lab\\a.json', '"--" .lab/a.json'],
  ['darwin', '=old', "-- '=old'"],
  ['darwin', "Ada's lab", "-- 'Ada'\\''s lab'"],
] as const)('prints a command for %s with the path %s', (platform, path, printed) => {
  vi.spyOn(process, 'platform', 'get').mockReturnValue(platform);
  expect(`${separator()} ${quote(path)}`).toBe(printed);
});
