import { createHash } from 'node:crypto';
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { toolRoot } from 'harness/runtime';
import * as z from 'zod';
import { TOOL } from '../../course/tool.ts';
import { parseValidJson } from '../../files/json.ts';
import { UsageError } from '../../usage-error.ts';

const Package = z.object({ dependencies: z.record(z.string(), z.string()) });
const Installed = z.object({
  packages: z.record(z.string(), z.object({ integrity: z.string().optional() })),
});

function read<T>(path: string, schema: z.ZodType<T>): T | undefined {
  return existsSync(path) ? parseValidJson(readFileSync(path, 'utf8'), schema) : undefined;
}

/** The tarball of the tool in the `package.json` of the course `root`. */
export function namedTool(root: string): { readonly path: string; readonly version: string } | undefined {
  const named = read(join(root, 'package.json'), Package)?.dependencies[TOOL.name] ?? '';
  const [, path, version] = /^file:(?:\.\/)?(.*-(\d+\.\d+\.\d+)\.tgz)$/.exec(named) ?? [];
  return path === undefined || version === undefined ? undefined : { path, version };
}

export function isNewerThanRunning(version: string): boolean {
  return version.localeCompare(TOOL.version, 'en', { numeric: true }) > 0;
}

/** Throws `UsageError` if the course `root` names a tarball of the tool, and another tool is running. */
export function requireNamedTool(root: string): void {
  const { path, version = '' } = namedTool(root) ?? {};
  if (path === undefined || (version === TOOL.version && !isReplaced(root, path))) return;
  const running = version === TOOL.version ? 'another build of it' : `version ${TOOL.version}`;
  const other =
    version === TOOL.version || isNewerThanRunning(version)
      ? ''
      : '\nTo move the course to the running tool instead, run its command `update`.';
  throw new UsageError(
    `This course uses version ${version} of the tool, but ${running} is running. In the course's folder, run:\n  npm install ./${path}${other}`,
  );
}

/** npm keeps what it has installed if a tarball changes, but not its name. */
function isReplaced(root: string, tarball: string): boolean {
  const folder = join(root, 'node_modules', TOOL.name);
  if (
    !existsSync(folder) ||
    !existsSync(join(root, tarball)) ||
    realpathSync(folder) !== realpathSync(toolRoot())
  )
    return false;
  const integrity = read(join(root, 'node_modules', '.package-lock.json'), Installed)?.packages[
    `node_modules/${TOOL.name}`
  ]?.integrity;
  const actual = createHash('sha512')
    .update(readFileSync(join(root, tarball)))
    .digest('base64');
  return integrity?.startsWith('sha512-') === true && !integrity.includes(actual);
}
