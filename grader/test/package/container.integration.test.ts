import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { toolRoot } from 'harness/runtime';
import { expect, it, vi } from 'vitest';
import { parse } from 'yaml';
import { courseFiles } from '../../src/authoring/course/course-files.ts';
import { planUpdate } from '../../src/authoring/course/update.ts';
import { demoFolder, MAKE_FOLDERS } from '../../src/course-container.ts';
import { systemFault } from '../../src/files/system-fault.ts';
import { git } from '../../src/git.ts';
import { codeIn, readPages } from '../documentation/pages.ts';
import { writeInto } from '../gradebook/folders.ts';
import { scratchFolder } from '../scratch-folder.ts';

const files = courseFiles(undefined);
const ours = new Map(['compose.yaml', 'docker/Dockerfile'].map((path) => [path, String(files.get(path))]));
const { labs } = parse(ours.get('compose.yaml')).services;

it("publishes the tool's ports only on the host's loopback", () => {
  const range = labs.environment.LAB_CONTAINER_PORTS;
  expect(labs.ports).toEqual([`127.0.0.1:${range}:${range}`]);
});

it('sees only the course, the private folder and the folder for exchange', () => {
  const sources = labs.volumes.map((volume) =>
    volume.split(':/teaching/')[0].replace(/^\$\{LABS_PRIVATE:-|\}$/g, ''),
  );
  expect(sources).toEqual(['.', '../distributed-systems-labs-private', '../exchange', 'modules']);
  expect(MAKE_FOLDERS).toBe(`mkdir -p ${sources[1]} ${sources[2]}`);
  vi.stubEnv('LAB_CONTAINER_PORTS', labs.environment.LAB_CONTAINER_PORTS);
  expect(labs.volumes).toContain(`../exchange:${demoFolder()}`);
});

it('names the shared folders if a path beside the course fails', () => {
  const faultAt = (path) =>
    systemFault(Object.assign(new Error(), { code: 'EACCES', syscall: 'mkdtemp', path }));
  expect(faultAt('/teaching/labs-template-a1')).not.toContain('../exchange');
  vi.stubEnv('LAB_CONTAINER_PORTS', labs.environment.LAB_CONTAINER_PORTS);
  expect(faultAt('/teaching/labs-template-a1')).toContain('../exchange');
  expect(faultAt('/teaching/exchange/labs-template-a1')).not.toContain('../exchange');
});

it('runs as an ordinary user without capabilities', () => {
  expect(ours.get('docker/Dockerfile').match(/^USER .*/gm)).toEqual(['USER node']);
  expect(labs.cap_drop).toEqual(['ALL']);
  for (const key of ['user', 'privileged', 'cap_add']) expect(labs).not.toHaveProperty(key);
});

it('has the same Node as the workflows', () => {
  const [, version] = /node-version: (\d+)/.exec(files.get('.github/workflows/grade-all.yml'));
  expect(ours.get('docker/Dockerfile')).toContain(`node:${version}-`);
});

it("is tried in CI with the manual's commands", () => {
  const [{ text }] = readPages('docs/for-teachers/what-you-need.md');
  const commands = codeIn({ text: text.slice(text.indexOf('**2. '), text.indexOf('To stop the container')) });
  const script = readFileSync(join(toolRoot(), '.ci/container'), 'utf8').replace(' -T', '');
  expect(commands).toContain('docker compose up -d');
  for (const place of [text, script]) expect(place).toContain(MAKE_FOLDERS);
  for (const command of commands) expect(script).toContain(command);
});

it('lets git trust the folders of other users, but only in the container', () => {
  const folder = scratchFolder();
  git(folder, ['init', '-q']);
  const setting = () => String(git(folder, ['config', '--default=none', 'safe.directory'])).trim();
  expect(setting()).toBe('none');
  vi.stubEnv('LAB_CONTAINER_PORTS', labs.environment.LAB_CONTAINER_PORTS);
  expect(setting()).toBe('*');
});

const ASIDE = ['compose.labs.yaml', 'docker-labs/Dockerfile'];

it.each([
  ['Dockerfile', [...ours.keys()]],
  ['compose.yaml', ASIDE],
  ['docker-compose.yml', ASIDE],
  ['docker/Dockerfile', ASIDE],
])("is added and later updated beside the lecturer's %s", (own, paths) => {
  const course = scratchFolder();
  writeInto(course, { [own]: 'mine\n' });
  const added = planUpdate(course, new Map(), ours);
  expect(added).toMatchObject(paths.map((path) => ({ path, how: 'added' })));
  expect(`${parse(String(added[0].content)).services.labs.build.context}/Dockerfile`).toBe(paths[1]);

  writeInto(course, Object.fromEntries(added.map(({ path, content }) => [path, String(content)])));
  const next = new Map([...ours].map(([path, text]) => [path, `${text}# New.\n`]));
  expect(planUpdate(course, ours, next)).toMatchObject(paths.map((path) => ({ path, how: 'changed' })));
});
