/** The editor of the labs' page: the files' tabs, the open file's code, and the compiler's help. */
import type { JSX } from 'preact';
import { useEffect, useImperativeHandle, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Documents } from './documents.ts';
import STYLE from './editor.css?inline';
import { DeleteForm, NameForm } from './file-forms.tsx';
import { refusalOf } from './file-names.ts';
import type { CodeError } from './language/questions.ts';
import { useLanguage } from './language/use-language.ts';
import type { EditorProps } from './props.ts';
import { StatusLine } from './status-line.tsx';
import { PANEL_ID, Tabs } from './tabs.tsx';

/** Errors are looked for after this pause in typing. */
const PAUSE_MS = 400;

export function Editor(props: EditorProps): JSX.Element {
  const { exercise, files, marks, handle } = props;
  const latest = useRef(props);
  latest.current = props;
  const panel = useRef<HTMLDivElement>(null);
  const [openPath, setOpenPath] = useState('');
  const [form, setForm] = useState<'new' | 'rename' | 'delete'>();
  const [errors, setErrors] = useState<readonly CodeError[]>([]);
  const [documents] = useState(
    () =>
      new Documents(exercise.given, {
        onChange: (changed) => latest.current.onChange(changed),
        onCheck: () => latest.current.onCheck(),
        onOpen: (path) => {
          setOpenPath(path);
          setForm(undefined);
        },
      }),
  );
  const [wantsLanguage, setWantsLanguage] = useState(false);
  useEffect(() => void props.idle.then(() => setWantsLanguage(true)), []);
  const language = useLanguage(exercise.urls, wantsLanguage, (client) => {
    documents.language = client;
  });

  useLayoutEffect(() => {
    panel.current?.append(documents.view.dom);
    addEventListener('keydown', ignoreSaveKey);
    return () => {
      removeEventListener('keydown', ignoreSaveKey);
      documents.view.destroy();
    };
  }, []);
  useLayoutEffect(() => documents.setFiles(files), [files]);
  useLayoutEffect(() => documents.showMarks(marks), [marks]);
  useImperativeHandle(
    handle,
    () => ({ open: (path) => documents.open(path), reveal: (path, line) => documents.reveal(path, line) }),
    [],
  );
  useEffect(() => {
    const timer = setTimeout(async () => {
      const found = await documents.showErrors();
      if (found !== undefined) setErrors(found);
    }, PAUSE_MS);
    return () => clearTimeout(timer);
  }, [files, language.status]);

  const paths = files.map(({ path }) => path);
  const tabs = paths.map((path) => ({
    path,
    isGiven: exercise.given.includes(path),
    errorCount: errors.filter((error) => error.path === path).length,
  }));
  const isAdded = paths.includes(openPath) && !exercise.starter.some(({ path }) => path === openPath);
  const cancel = (): void => {
    setForm(undefined);
    documents.view.focus();
  };
  return (
    <div class="editor" onFocusIn={() => setWantsLanguage(true)}>
      <style>{STYLE}</style>
      <div class="editor-files">
        <Tabs tabs={tabs} openPath={openPath} onOpen={(path) => documents.open(path)} />
        <button type="button" onClick={() => setForm('new')}>
          New file
        </button>
      </div>
      {form === 'new' && (
        <NameForm
          label="Name of the new file"
          action="Add"
          initial=""
          refusalOf={(path) => refusalOf(path, paths, exercise)}
          onName={(path) => documents.add(path)}
          onCancel={cancel}
        />
      )}
      {form === 'rename' && (
        <NameForm
          label="New name"
          action="Rename"
          initial={openPath}
          refusalOf={(path) =>
            refusalOf(
              path,
              paths.filter((one) => one !== openPath),
              exercise,
            )
          }
          onName={(path) => documents.renameOpen(path)}
          onCancel={cancel}
        />
      )}
      {form === 'delete' && (
        <DeleteForm path={openPath} onDelete={() => documents.deleteOpen()} onCancel={cancel} />
      )}
      {form === undefined && isAdded && (
        <div class="editor-bar">
          <span class="soft">You added this file.</span>
          <button type="button" onClick={() => setForm('rename')}>
            Rename
          </button>
          <button type="button" onClick={() => setForm('delete')}>
            Delete
          </button>
        </div>
      )}
      {exercise.given.includes(openPath) && (
        <div class="editor-bar soft">This file is given: you can read it, but not change it.</div>
      )}
      <div ref={panel} id={PANEL_ID} role="tabpanel" aria-label={openPath} />
      <StatusLine {...language} />
    </div>
  );
}

/** Each edit is saved already, and the browser's dialog would save the page instead of the code. */
function ignoreSaveKey(event: KeyboardEvent): void {
  if ((event.ctrlKey || event.metaKey) && !event.altKey && event.key.toLowerCase() === 's')
    event.preventDefault();
}
