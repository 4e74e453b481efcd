/** What to do if the jail doesn't start. The advice names only ways that work on this system. */
import { existsSync, readFileSync } from 'node:fs';
import { release } from 'node:os';
import { join } from 'node:path';
import { courseRoot } from 'harness/runtime';
import { manualPage } from '../course/command-line.ts';
import { COMPOSE_FILE, isInCourseContainer, MAKE_FOLDERS, SECOND_COMPOSE_FILE } from '../course-container.ts';

/** The Debian packages of the programs that the jail requires. */
const PACKAGES: Readonly<Record<string, string>> = {
  bwrap: 'bubblewrap',
  prlimit: 'util-linux',
  setpriv: 'util-linux',
  unshare: 'util-linux',
};
/** Ubuntu 25.04 and later load it. It denies all capabilities to what bubblewrap starts, and so to an inner jail. */
const PROFILE = '/etc/apparmor.d/bwrap-userns-restrict';
const NAMESPACE_SETTINGS = [
  { name: 'kernel.apparmor_restrict_unprivileged_userns', forbidding: '1', allowing: '0' },
  { name: 'kernel.unprivileged_userns_clone', forbidding: '0', allowing: '1' },
  { name: 'user.max_user_namespaces', forbidding: '0', allowing: '15000' },
];
/** Docker and Podman create these. */
const CONTAINER_FILES = ['/.dockerenv', '/run/.containerenv'];
const REFUSAL = /namespace|uid.?map|mount|pivot|Permission denied|not permitted/i;

/** Suggests fixes for an error of the jail. `missing`: programs that aren't installed. */
export function suggestFixes(stderr: string, missing: readonly string[] = []): readonly string[] {
  if (process.platform !== 'linux') return [useCourseContainer()];
  if (release().endsWith('-Microsoft'))
    return ['WSL 1 has no namespaces. In PowerShell, convert your Linux:  wsl --set-version NAME 2'];
  const isRefused = REFUSAL.test(stderr);
  if (isInCourseContainer()) return isRefused ? repairCourseContainer() : [];
  if (CONTAINER_FILES.some((path) => existsSync(path)) && (isRefused || missing.length > 0))
    return [
      "The jail doesn't start in an ordinary container, so leave this one. A computer with Linux needs none.",
      useCourseContainer(),
    ];
  const fixes = [...install(stderr, missing), ...allowNamespaces()];
  if (missing.length === 0 && existsSync(PROFILE) && !existsSync(PROFILE.replace('.d/', '.d/disable/')))
    fixes.push(
      `On a machine for grading, turn off AppArmor's profile for bubblewrap:  sudo ln -s ${PROFILE} /etc/apparmor.d/disable/ && sudo apparmor_parser -R ${PROFILE}`,
    );
  if (fixes.length === 0 && /Permission denied|not permitted|No permissions/i.test(stderr))
    fixes.push(
      'This machine doesn’t allow user namespaces. Ask its administrator to allow them (sysctl user.max_user_namespaces), or grade on another machine.',
    );
  return fixes;
}

function useCourseContainer(): string {
  const has = (name: string): boolean => existsSync(join(courseRoot(), name));
  const compose = has(SECOND_COMPOSE_FILE) ? `docker compose -f ${SECOND_COMPOSE_FILE}` : 'docker compose';
  return [
    [COMPOSE_FILE, SECOND_COMPOSE_FILE].some(has)
      ? "On macOS and Windows, work in the course's container:"
      : 'On macOS and Windows, create a course with `npx ds-labs init`, and work in its container:',
    `  ${MAKE_FOLDERS}`,
    `  ${compose} up -d`,
    `  ${compose} exec labs bash`,
    `The next steps are in ${manualPage('for-teachers/what-you-need.md')}.`,
  ].join('\n');
}

function repairCourseContainer(): string[] {
  if (process.getuid?.() === 0)
    return ["In this container, root can't start the jail. Enter it again, without --user."];
  const settings = allowNamespaces();
  if (settings.length > 0)
    return ["The host's kernel forbids the jail. Leave the container first.", ...settings];
  return [
    "The container needs all of `security_opt` in the course's Compose file. Check that the file still has them, and that Docker's settings allow them.",
  ];
}

function install(stderr: string, missing: readonly string[]): string[] {
  if (/Unknown option/.test(stderr))
    return [
      'Install bubblewrap 0.8 or newer (in Debian 12 and Ubuntu 24.04):  sudo apt-get install bubblewrap',
    ];
  const packages = new Set(missing.map((program) => PACKAGES[program] ?? program));
  return packages.size === 0 ? [] : [`Install them:  sudo apt-get install ${[...packages].join(' ')}`];
}

function allowNamespaces(): string[] {
  return NAMESPACE_SETTINGS.filter(({ name, forbidding }) => readSetting(name) === forbidding).map(
    ({ name, allowing }) =>
      `Allow user namespaces, also after a restart:  echo ${name}=${allowing} | sudo tee -a /etc/sysctl.d/99-ds-labs.conf && sudo sysctl --system`,
  );
}

/** Undefined if this kernel has no such setting, or hides it. */
function readSetting(name: string): string | undefined {
  try {
    return readFileSync(`/proc/sys/${name.replace('.', '/')}`, 'utf8').trim();
  } catch {
    return undefined;
  }
}
