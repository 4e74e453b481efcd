/** The page for solving a lab. */
import { createRef, render } from 'preact';
import { Editor } from '../editor/editor.tsx';
import type { EditorHandle, Mark } from '../editor/props.ts';
import type { Exercise } from '../exercise.ts';
import { TabWork } from '../work/tab-work.ts';
import { WorkBar } from '../work/work-bar.tsx';

const exercise = JSON.parse(document.getElementById('exercise')?.textContent ?? '') as Exercise;
const work = new TabWork(exercise);
const handle = createRef<EditorHandle>();
const marks: readonly Mark[] = [];
const workbench = document.getElementById('workbench') as HTMLElement;
workbench.replaceChildren();
work.subscribe(draw);
draw();

function draw(): void {
  render(
    <>
      <div class="editing">
        <Editor
          {...{ exercise, marks, handle }}
          files={work.files}
          onChange={(files) => work.save(files)}
          onCheck={() => {}}
        />
      </div>
      <WorkBar work={work} />
    </>,
    workbench,
  );
}
