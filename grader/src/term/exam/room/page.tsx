import { readFileSync } from 'node:fs';
import { builtFile } from 'harness/runtime';
import type { ComponentChildren } from 'preact';
import { renderFile } from '../../../feedback/viewer/page/document.tsx';
import { GRADE_REPORT_STYLE } from '../../grade-report/grade-report.tsx';
import { QUESTION_STYLE } from '../question-view.tsx';

const STYLE = `${QUESTION_STYLE}${GRADE_REPORT_STYLE}
body{font-size:14px;line-height:1.4}a{text-decoration:none}small,.ratings{display:block;font-size:12px;color:var(--soft)}
#gone{position:fixed;inset:0 0 auto;z-index:1;margin:0;padding:14px;background:var(--bad);color:var(--paper);font-weight:600;text-align:center}
.queue{max-width:900px;margin:0 auto;padding:20px;font-size:15px}.attempt{display:flex;gap:8px;align-items:baseline;justify-content:space-between}.attempt button{padding:1px 10px}
.room{height:100vh;display:grid;grid-template:auto minmax(0,1fr)/292px minmax(0,1fr) 310px}
header{grid-column:1/-1;display:flex;gap:16px;align-items:baseline;padding:8px 16px;border-bottom:1px solid var(--line);white-space:nowrap}
header h1{margin:0;font-size:19px;max-width:30%}header h1,header span{overflow:hidden;text-overflow:ellipsis}header>span{flex:1}header time{font:600 19px var(--mono)}
nav,aside{display:flex;flex-direction:column;gap:8px;padding:10px 12px;background:var(--panel);overflow-y:auto;overflow-wrap:anywhere}nav{border-right:1px solid var(--line)}aside{border-left:1px solid var(--line)}
aside p,aside h3{margin:0}aside h3{margin-top:4px;font-size:12.5px;color:var(--soft);text-transform:uppercase}
.question{display:block;width:100%;padding:5px 8px;border-color:transparent;background:none;text-align:left}.question[aria-current=true]{border-color:var(--link);background:var(--paper)}.question i{float:right;font-style:normal}
#others{inset:52px auto auto 296px;max-width:calc(100vw - 310px);max-height:calc(100vh - 70px);margin:0;padding:10px;border:1px solid var(--faint);border-radius:10px;background:var(--paper);color:inherit;box-shadow:0 6px 30px #0004}
#others>div{display:flex;gap:8px}#others section{flex:0 1 250px}#others .question:hover{background:var(--panel)}.more{color:var(--link)}
.end{margin-top:auto;display:grid;gap:6px}.row{display:flex;gap:6px}.row>*{flex:1}.row button{padding:5px 4px}textarea{resize:none}textarea,aside button:not(.primary){background:var(--paper)}label{white-space:nowrap}label input{margin:0 3px 0 0}
.stage{display:flex;flex-direction:column;gap:6px;min-height:0;padding:8px 16px 10px}.stage>:empty{display:none}.alone{height:100vh;max-width:1100px;margin:0 auto;padding-top:12px}.alone h1{margin:0;font-size:12.5px}
#asked{flex:none;max-height:58vh;overflow-y:auto}#live{font-size:12.5px;font-weight:600}
#asked:has(.picture){max-height:42vh;background:linear-gradient(var(--paper) 0 0) bottom/100% 14px no-repeat local,linear-gradient(transparent,var(--faint)) bottom/100% 14px no-repeat}#asked .picture{background:none}
#grades{width:auto;height:auto;margin:0;padding:0;border:0;overflow-y:auto;background:var(--paper);color:inherit}header button{padding:0;border:0;background:none;color:var(--link)}
#grades:popover-open{inset:50px 318px 8px 300px;padding:10px 14px;border:1px solid var(--faint);border-radius:10px;box-shadow:0 6px 30px #0004}.private{margin:0 0 6px;font-size:12.5px;font-weight:600}
.room:not(:has([data-showing])) #grades:not(:popover-open){display:block;position:static}.room:not(:has([data-showing])) :is(#asked,header button),#grades:not(:popover-open) .private{display:none}
#code{flex:1;min-height:0;display:flex;flex-direction:column;border:1px solid var(--line);border-radius:8px;overflow:hidden}#code:empty{display:none}
.tabs{display:flex;flex-wrap:wrap;max-height:58px;flex:none;overflow-y:auto;padding:0 6px;border-bottom:1px solid var(--line)}.tabs button{padding:4px 8px;border:0;border-radius:0;background:none;color:var(--soft)}.tabs [aria-pressed=true]{color:var(--ink);box-shadow:inset 0 -2px var(--link)}
.files{position:relative;overflow:auto}.files .code{border:0}.files .code-file p.code-title{display:none}.code .picked{outline:1px solid var(--link);outline-offset:-1px}
.repair{display:flex;gap:8px}.repair input{flex:1;font:13px var(--mono)}output{font-weight:600}`;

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
