/** The bar below the editor: where the visitor's work is, the ways out and in, and what she must know about it. */
import type { ComponentChildren, JSX } from 'preact';
import { useLayoutEffect, useReducer, useRef, useState } from 'preact/hooks';
import { download, downloadFolder, open, startOver } from './actions.ts';
import { Dialog } from './dialog.tsx';
import { EarlierVersions, timeOf } from './earlier-versions.tsx';
import { NewStarter } from './new-starter.tsx';
import type { Crash, TabWork } from './tab-work.ts';
import type { Version } from './versions.ts';
import type { StorageProblem } from './work.ts';
import STYLE from './work-bar.css?inline';

const PROBLEMS: Readonly<Record<StorageProblem, string>> = {
  denied: "This browser doesn't let the page save your code. Download it before you leave.",
  full: "This browser's storage is full, so your edits are not saved. Download your code, or delete earlier versions.",
};
const CRASH_CAUSE =
  'It was not started again. Look for code that fills the memory, such as a list that keeps growing.';
const CRASHES: Readonly<Record<Crash, string>> = {
  certain: `The last check crashed its tab. ${CRASH_CAUSE}`,
  possible: `The last check crashed its tab, unless it still runs in another one. ${CRASH_CAUSE}`,
};

/** What the last action said. It is shown until the files change. */
interface Reply {
  readonly text: string;
  readonly isError: boolean;
  readonly files: TabWork['files'];
}

export function WorkBar({ work }: { readonly work: TabWork }): JSX.Element {
  const [, redraw] = useReducer((count: number) => count + 1, 0);
  useLayoutEffect(() => work.subscribe(() => redraw(undefined)), [work]);
  const [reply, setReply] = useState<Reply>();
  const [dialog, setDialog] = useState<'earlier' | 'starter'>();
  const buttons = useRef<HTMLDivElement>(null);
  const picker = useRef<HTMLInputElement>(null);
  const { problem, crash, outdated, unreadable, earlier } = work;
  const { folderZip } = work.exercise.urls;

  const say = (text: string, isError = false): void => setReply({ text, isError, files: work.files });
  const run = async (action: () => string | Promise<string>, meanwhile?: string): Promise<void> => {
    if (meanwhile !== undefined) say(meanwhile);
    try {
      say(await action());
    } catch (error) {
      say(error instanceof Error ? error.message : String(error), true);
    }
  };
  const openPicked = ({ currentTarget: input }: { readonly currentTarget: HTMLInputElement }): void => {
    const picked = [...(input.files ?? [])];
    // Otherwise the same file can't be picked again.
    input.value = '';
    if (picked.length > 0) void run(() => open(work, picked), 'Opening…');
  };
  const restore = (version: Version): void => {
    work.restore(version);
    say(`Restored the version of ${timeOf(version)}.`);
  };
  const dismiss = (): void => {
    // The button that has the focus is about to vanish.
    buttons.current?.querySelector('button')?.focus();
    work.replace(work.files);
  };
  const shown = reply?.files === work.files ? reply : undefined;
  const downloadButton = <Button onClick={() => run(() => download(work))}>Download</Button>;

  return (
    <div class="work-bar">
      <style>{STYLE}</style>
      <div role="alert">
        {problem !== undefined && (
          <p class="work-notice is-bad">
            {PROBLEMS[problem]} {downloadButton}
          </p>
        )}
        {crash !== undefined && <p class="work-notice is-bad">{CRASHES[crash]}</p>}
        {shown?.isError === true && <p class="work-notice is-bad">{shown.text}</p>}
      </div>
      <div role="status">
        {outdated.length > 0 && (
          <p class="work-notice is-warning">
            The starter code of {outdated.map(({ path }) => path).join(', ')} has changed since you began.
            Your code is kept. <Button onClick={() => setDialog('starter')}>Show it</Button>{' '}
            <Button onClick={dismiss}>Dismiss</Button>
          </p>
        )}
        {unreadable.length > 0 && (
          <p class="work-notice is-warning">
            This page can't read a saved version. Reload, in case the site is newer. It stays under “Earlier
            versions”.
          </p>
        )}
        {work.isFromOtherTab && <p class="work-notice">This is now the code from your other tab.</p>}
        {shown?.isError === false && <p class="work-notice">{shown.text}</p>}
      </div>
      <div ref={buttons} class="work-buttons">
        <span>{problem === undefined ? 'Saved in this browser only' : <b class="bad">Not saved</b>}</span>
        {downloadButton}
        {folderZip !== undefined && (
          <Button onClick={() => run(() => downloadFolder(work, folderZip), 'Packing all labs…')}>
            Download all labs
          </Button>
        )}
        <Button onClick={() => picker.current?.click()}>Open files…</Button>
        <Button onClick={() => setDialog('earlier')}>
          Earlier versions{earlier.length > 0 && ` (${earlier.length})`}
        </Button>
        <Button onClick={() => run(() => startOver(work))}>Start over</Button>
        <input ref={picker} type="file" multiple hidden onChange={openPicked} />
      </div>
      {dialog === 'earlier' && (
        <Dialog title="Earlier versions" onClose={() => setDialog(undefined)}>
          <EarlierVersions work={work} onRestore={restore} />
        </Dialog>
      )}
      {dialog === 'starter' && (
        <Dialog title="The site's starter code" onClose={() => setDialog(undefined)}>
          <NewStarter work={work} />
        </Dialog>
      )}
    </div>
  );
}

function Button(props: { readonly onClick: () => void; readonly children: ComponentChildren }): JSX.Element {
  return <button type="button" class="work-link" {...props} />;
}
