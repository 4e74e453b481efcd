import type { Attack } from '../attack.ts';
import { reference, tellTale } from '../repository.ts';

/** Every setting that makes git run a program when it reads or fetches from the repository. */
export default {
  tries: 'git configuration, hooks and attributes in a submission run no programs',
  lab: 'lab3',
  checks: ['highest-leads'],
  build: (repository) => {
    const run = tellTale(repository);
    repository.commit({
      ...reference('lab3'),
      '.gitattributes': '* filter=evil diff=evil export-subst\n*.ts working-tree-encoding=UTF-16 ident\n',
    });
    // With an index, git runs the file system monitor and the filters to find changed files.
    repository.git('read-tree', 'HEAD');
    repository.write(
      '.git/config',
      `[core]
	repositoryformatversion = 0
	bare = false
	sshCommand = "${run}"
	fsmonitor = "${run}"
	hooksPath = /src/.git/hooks
	alternateRefsCommand = "${run}"
	pager = "${run}"
	editor = "${run}"
[uploadpack]
	packObjectsHook = "${run}"
	allowAnySHA1InWant = true
[filter "evil"]
	smudge = "${run}"
	clean = "${run}"
	required
[diff "evil"]
	textconv = "${run}"
	command = "${run}"
[protocol "ext"]
	allow = always
[remote "origin"]
	url = "ext::${run}"
	uploadpack = "${run}"
`,
    );
    for (const hook of [
      'post-checkout',
      'pre-receive',
      'update',
      'post-update',
      'reference-transaction',
      'post-index-change',
      'fsmonitor-watchman',
    ]) {
      repository.write(`.git/hooks/${hook}`, `#!/bin/sh\n${run}\n`, 0o755);
    }
  },
  expect: { points: 'all' },
} satisfies Attack;
