import { chmodSync, chownSync, mkdirSync, readdirSync, statSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { writeOutputFolder } from '../../src/files/output-folder.ts';
import { copyAside, writeOutputs } from '../../src/files/outputs.ts';
import { withStaging, writeFolder } from '../../src/files/staging.ts';
import { writeFile, writeTree } from '../../src/files/write.ts';
import { Written } from '../../src/files/written.ts';
import { git } from '../../src/git.ts';
import { Clone } from '../../src/platforms/github/clone.ts';
import { withStoredAnswers } from '../../src/platforms/github/stored-answers.ts';
import { withJournal } from '../../src/term/gradebook/folder/journal.ts';
import { privateFolderAt } from '../../src/term/gradebook/folder/location.ts';
import { archive } from '../../src/term/gradebook/personal-data/archive.ts';
import { scratchFolder } from '../scratch-folder.ts';

/** Not the group of this user's new files, if the user can have another. */
const STAFF =
  process.getuid?.() === 0
    ? 4242
    : (process.getgroups?.().find((id) => id !== process.getgid()) ?? process.getgid?.());

function folderWithMode(mode) {
  const folder = scratchFolder();
  chownSync(folder, -1, STAFF);
  chmodSync(folder, mode);
  return folder;
}

const entriesIn = (folder) => readdirSync(folder, { recursive: true });
const modeOf = (...path) => statSync(join(...path)).mode & 0o777;

/** The entries with which the folder's group can't do what their owner can. */
function closedIn(folder) {
  return entriesIn(folder).filter((name) => {
    const { mode, gid } = statSync(join(folder, name));
    // Locks are open to all.
    return gid !== STAFF ? !name.endsWith('.lock') : (mode >> 3) % 8 !== (mode >> 6) % 8;
  });
}

/** Creates files in each way that commands do. Calls `look` whenever there are unfinished files. */
async function fill(folder, look = () => {}) {
  const at = (path) => join(folder, path);
  writeFile(at('report/runs.json'), '{}');
  withJournal(folder, () => {
    writeFile(at('left.csv'), 'login\n');
    writeFile(at('left.csv'), 'login\nann\n');
    writeFile(at('results/lab3/ann/a.txt'), 'a');
    look();
  });
  writeOutputFolder(at('similarity'), [['labs/lab3.html', 'a']], /^$/);
  writeOutputs({ folder: at('exports'), written: Written.inFolder(at('exports')) }, [
    { path: 'a.csv', content: 'a' },
  ]);
  copyAside(at('exports'), ['a.csv']);
  withStaging(at('feedback'), 'private', (stage) => {
    stage('lab3/ann.txt', 'a');
    look();
  });
  writeFolder(at('uploads/lab3/ann'), (to) => {
    writeTree(to, [['src/a.ts', 'a']]);
    look();
  });
  const send = async () => ({ status: 200, headers: { etag: 'a' }, body: Buffer.from('{}') });
  await withStoredAnswers(send, at('github-answers'), 'token')('http://127.0.0.1/', { method: 'GET' });
  archive(folder, '{}', at('archive/2027'));
}

describe('new files', { tags: ['unix'] }, () => {
  let umask = 0;
  beforeEach(() => {
    umask = process.umask(0o077);
    vi.spyOn(console, 'log').mockImplementation(() => {});
  });
  afterEach(() => {
    process.umask(umask);
    vi.restoreAllMocks();
  });

  it.each(['2770', '770'])('are open to the group of a private folder with mode %s', async (mode) => {
    const folder = privateFolderAt(folderWithMode(mode));
    await fill(folder, () => expect(closedIn(folder)).toEqual([]));
    expect(closedIn(folder)).toEqual([]);
    expect(entriesIn(folder).filter((name) => modeOf(folder, name) & 0o007)).toEqual([]);
  });

  it("stay closed in a private folder that its group can't write", async () => {
    const folder = privateFolderAt(folderWithMode(0o2750));
    await fill(folder);
    expect(entriesIn(folder).filter((name) => modeOf(folder, name) & 0o077)).toEqual([]);
  });

  it('stay closed outside the private folder, also behind a link in it', () => {
    const [folder, outside] = [privateFolderAt(folderWithMode(0o2770)), folderWithMode(0o2770)];
    process.umask(0o002);
    symlinkSync(outside, join(folder, 'link'));
    writeFile(join(outside, 'new', 'a.csv'), 'a');
    writeFile(join(folder, 'link', 'b.csv'), 'b');
    expect(['new', 'new/a.csv', 'b.csv'].map((name) => modeOf(outside, name))).toEqual([0o700, 0o600, 0o600]);
  });

  it('are shared when a change reaches the folder through a link, while old files keep their mode', () => {
    const [folder, link] = [folderWithMode(0o2770), join(scratchFolder(), 'link')];
    symlinkSync(folder, link);
    writeFile(join(folder, 'old.csv'), 'a');
    withJournal(link, () => {
      for (const name of ['old.csv', 'new.csv']) writeFile(join(link, name), 'b');
    });
    expect([modeOf(folder, 'old.csv'), modeOf(folder, 'new.csv')]).toEqual([0o600, 0o660]);
  });

  it("of a student's clone are open to the group only if the private folder is", () => {
    const remote = join(scratchFolder(), 'remote');
    mkdirSync(remote);
    git(remote, ['init', '-q', '-b', 'main']);
    git(remote, ['-c', 'user.name=n', '-c', 'user.email=e', 'commit', '-q', '--allow-empty', '-m', 'a']);
    const url = pathToFileURL(remote).href;
    const [shared, own] = [0o770, 0o750].map((mode) => privateFolderAt(folderWithMode(mode)));
    for (const folder of [shared, own]) {
      const clone = new Clone(join(folder, 'repositories', 'lab3', 'ann'), url, '');
      clone.fetchBranches(url);
      clone.commitWith(clone.fetchBranch(url, 'main'), [], 'b');
    }
    expect(closedIn(shared)).toEqual([]);
    expect(entriesIn(own).filter((name) => modeOf(own, name) & 0o077)).toEqual([]);
  });
});
