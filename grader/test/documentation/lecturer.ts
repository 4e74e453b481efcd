/**
 * A lecturer's terminal and editor, for `followPage`. She starts in a clone of this project. Nothing is packed for her or installed
 * from a registry, which `install.guard.test.ts` does: her commands use the tool and the packages of this checkout.
 */
import { existsSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join, resolve } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { execa } from 'execa';
import { expect } from 'vitest';
import { scratchFolder } from '../scratch-folder.ts';
import { root } from './pages.ts';

export const PRIVATE = '../distributed-systems-labs-private';

/** Some questions are asked only in a terminal, and no option answers them. */
function answeringYes(command, options) {
  const terminal = execa('script', ['-qfec', `stty cols 200; ${command}`, '/dev/null'], options);
  let printed = '';
  terminal.stdout.on('data', (chunk) => {
    printed += chunk;
    if (!stripVTControlCharacters(printed).endsWith('[y/N] ')) return;
    printed = '';
    terminal.stdin.write('y\r');
  });
  return terminal;
}

export function newLecturer(variables: Readonly<Record<string, string>> = {}) {
  const home = scratchFolder();
  const bin = join(home, 'bin');
  let cwd = join(home, 'distributed-systems-labs');
  for (const folder of [bin, cwd]) mkdirSync(folder);
  for (const name of ['labs', 'skeletons', 'solutions-private', 'package.json'])
    symlinkSync(join(root, name), join(cwd, name));
  writeFileSync(join(bin, 'ds-labs'), `#!/bin/sh\nexec node "${root}/grader/bin/ds-labs.mjs" "$@"\n`, {
    mode: 0o755,
  });
  writeFileSync(join(home, 'gitconfig'), '[user]\nname = Tove\nemail = tove@example.org\n');
  const env = {
    ...Object.fromEntries(
      Object.entries(process.env).filter(([name]) => !/^(npm_|INIT_CWD$|LABS_PRIVATE$)/.test(name)),
    ),
    PATH: bin + delimiter + process.env.PATH,
    GIT_CONFIG_GLOBAL: join(home, 'gitconfig'),
    npm_config_update_notifier: 'false',
    ...variables,
  };
  const path = (name: string): string => resolve(cwd, name);

  function save(name: string, text: string): void {
    mkdirSync(dirname(path(name)), { recursive: true });
    writeFileSync(path(name), text);
  }

  async function run(command: string, exitCode = 0): Promise<string> {
    if (command.startsWith('cd ')) {
      cwd = path(command.slice(3));
      return '';
    }
    if (/^npm (ci|install|pack|run setup)\b/.test(command)) {
      // Students have their own copy of the tool, which needs packages.
      if (existsSync(path('RULES.md'))) symlinkSync(join(root, 'node_modules'), path('node_modules'));
      return '';
    }
    const typed = command.replace(/^npx /, '').replace(/^npm run /, '$&-s ');
    const options = { cwd, env, extendEnv: false, reject: false, all: true } as const;
    const result = await (/ deadline\b/.test(typed)
      ? answeringYes(typed, options)
      : execa('sh', ['-c', typed], { ...options, stdin: 'ignore' }));
    expect.soft(result.exitCode, `${command}\n${result.all}`).toBe(exitCode);
    return result.all;
  }

  return { run, save, path };
}
