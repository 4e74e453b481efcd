import { readFileSync } from 'node:fs';
import { builtFile } from 'harness/runtime';
import type { ComponentChildren } from 'preact';
import { renderFile } from '../../../feedback/viewer/page/document.tsx';
import GRADE_REPORT_STYLE from '../../grade-report/grade-report.css?inline';
import { QUESTION_STYLE } from '../question-view.tsx';
import ROOM_STYLE from './room.css?inline';

const STYLE = QUESTION_STYLE + GRADE_REPORT_STYLE + ROOM_STYLE;

/** `gone` is shown when the server has stopped. */
export function renderRoom(title: string, content: ComponentChildren, gone: string): string {
  const body = (
    <>
      <p id="gone" role="alert" hidden>
        {gone}
      </p>
      {content}
    </>
  );
  return renderFile(title, body, {
    style: STYLE,
    script: readFileSync(builtFile('exam.js'), 'utf8'),
    isServed: true,
  });
}
