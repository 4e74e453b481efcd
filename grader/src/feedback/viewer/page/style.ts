import { CODE_STYLE } from '../code/style.ts';
import { EXPLANATION_STYLE } from '../explanation/style.ts';
import { THEME } from './theme.ts';

/** The style sheet of reports. */
export const STYLE = `${THEME}
main,footer{max-width:1240px;margin:0 auto;padding:0 28px}main{padding-top:22px;padding-bottom:40px}
footer{color:var(--soft);font-size:13px;padding-bottom:28px}
.nav{display:flex;gap:6px 20px;align-items:center;flex-wrap:wrap;padding:11px 28px;border-bottom:1px solid var(--line)}
.nav strong{font-size:16px}.nav nav{display:flex;gap:4px 20px;flex-wrap:wrap}.nav nav a{text-decoration:none}.nav [aria-current]{color:var(--ink);font-weight:650}
.nav search{margin-left:auto}.nav input{width:270px}
.skip{position:absolute;left:-999rem}.skip:focus{left:1rem;top:.5rem;background:var(--paper);padding:.3rem .6rem;z-index:1}
.hidden{position:absolute;width:1px;height:1px;overflow:hidden;clip-path:inset(50%)}
p{max-width:52rem;margin:6px 0 10px}
.top{display:flex;justify-content:space-between;align-items:end;gap:8px 24px;flex-wrap:wrap}.top p{margin:2px 0 0}.top form{display:flex;gap:8px;align-items:center}
h2 small,h3 small{margin-left:8px;color:var(--soft);font-size:14px;font-weight:400}
.verdict{white-space:nowrap}
.facts{display:flex;flex-wrap:wrap;gap:10px 36px;margin:16px 0}.facts dt{font-size:13px;color:var(--soft)}.facts dd{margin:0;font-size:20px;font-variant-numeric:tabular-nums}.facts small{font-size:13px}
.todo{list-style:none;margin:8px 0;padding:0;border:1px solid var(--line);border-radius:10px}
.todo li{display:grid;grid-template-columns:190px minmax(0,1fr) fit-content(50%);gap:4px 16px;padding:9px 16px;border-top:1px solid var(--line);align-items:center}.todo li:first-child{border:0}
.todo li>:nth-child(2){font-size:14px;overflow-wrap:anywhere}.todo .who{overflow-wrap:anywhere}.todo .who+span+.tag{text-align:right}.todo .about .tag{display:block;white-space:normal}
.remedies{display:flex;flex-wrap:wrap;gap:6px 8px;justify-content:end;align-items:start}.remedies details{margin:0}.remedies details .remedy{margin:6px 0}.todo .commands{grid-column:2/-1;display:grid;gap:4px;font-size:13px}.command{color:var(--ink);font-size:12.5px;overflow-wrap:anywhere;user-select:all}
.remedy{display:flex;flex-wrap:wrap;gap:6px;align-items:start;margin:0;font-size:14px}.remedies .remedy{justify-content:end}.remedy label{display:flex;gap:6px;align-items:center;color:var(--soft)}.remedy label input{color:var(--ink)}.remedy button{font-weight:600}.remedy select,.remedy input{max-width:100%}.remedy [type=number]{width:6.5em}.remedy>span{display:grid;justify-items:end}.preview{color:var(--soft);font-size:12.5px;max-width:16em;text-align:right}
.enter .remedy{padding:8px 0;border-top:1px solid var(--line)}.enter summary{margin-bottom:8px}.enter .remedy>span{margin-left:auto}.enter button{min-width:13em}.activity{margin-bottom:16px}.activity .notice{white-space:pre-wrap;margin:0 0 8px}.change small{display:block;font-size:13px}.change{display:flex;gap:16px;align-items:center;justify-content:space-between;margin:4px 0;padding:6px 12px;border-radius:8px;background:var(--panel);font-size:14px}
.tag{font-size:13px;white-space:nowrap}
.chips{display:flex;flex-wrap:wrap;gap:6px;align-items:center;border:0;margin:8px 0;padding:0}.chips button{border-radius:99px;padding:2px 12px;font-size:13.5px;background:none}.chips [aria-pressed=true]{background:var(--ink);border-color:var(--ink);color:var(--paper)}
.scroll{overflow-x:auto;margin:6px 0}
table{border-collapse:collapse;font-variant-numeric:tabular-nums;font-size:14px}.scroll>table{width:100%}
th{text-align:left;color:var(--soft);font-weight:500;font-size:13px;vertical-align:bottom}th,td{padding:7px 10px;border-bottom:1px solid var(--line)}td{vertical-align:top}th[scope=row]{font-size:14px;color:var(--ink);vertical-align:top}
.w,.n,time{white-space:nowrap}.wide{min-width:16rem}td.n,th.n{text-align:right}
th button{all:unset;cursor:pointer}th button:focus-visible{outline:2px solid var(--link);outline-offset:2px}th[aria-sort] button{color:var(--ink)}
th[aria-sort=ascending] button::after{content:" ↑"}th[aria-sort=descending] button::after{content:" ↓"}
td a,th a,.who a{text-decoration:none}td a:hover,th a:hover,.who a:hover{text-decoration:underline}a.quiet:not(.bad){color:inherit}
.quoted-rules a:not(:hover,:focus){color:inherit;text-decoration:none}
tbody tr:hover{background:var(--panel)}
.meter{display:inline-block;width:110px;height:8px;margin-right:10px;border-radius:4px;background:linear-gradient(90deg,var(--bar) calc(var(--part)*1%),var(--line) 0)}
.plots{display:grid;grid-template-columns:repeat(auto-fit,minmax(min(19rem,100%),1fr));gap:20px 32px;align-items:start}
figure{margin:0;min-width:0}figcaption{font-weight:600;font-size:14px;margin-bottom:4px}
svg{display:block;width:100%;height:auto;max-width:36rem}.lecture svg{max-width:64rem}svg text{font:11px var(--sans);fill:var(--soft)}svg .value{fill:var(--ink)}svg .bar{fill:var(--bar)}svg .rest{fill:var(--line)}svg .axis{stroke:var(--line)}svg .limit{stroke:var(--bad);stroke-dasharray:4 3}
details{margin:6px 0}summary{cursor:pointer;color:var(--soft);font-size:13.5px}
ul.plain{padding-left:18px;margin:6px 0}code{overflow-wrap:anywhere}
pre{margin:6px 0;padding:10px 12px;background:var(--panel);border:1px solid var(--line);border-radius:8px;white-space:pre-wrap;overflow-wrap:anywhere}
.failure{border:1px solid var(--line);border-radius:10px;margin:12px 0;scroll-margin-top:12px}.failure:target{border-color:var(--link)}
.failure .why{padding:12px 16px}.failure h3{margin:0 0 4px;font-size:15px}.failure p{margin:6px 0}.failure ul{margin:4px 0;padding-left:18px;font-size:14px}
.answer{display:flex;flex-wrap:wrap;gap:8px 12px;align-items:center;margin:0;padding:10px 16px;border-top:1px solid var(--line);font-size:14px}.answer:first-child{border:0}.answer label{display:flex;gap:8px;align-items:center}.answer [name=points]{width:5.5em}.answer .comment{flex:1}.answer .comment input{flex:1;min-width:12em}
.notice{padding:8px 12px;border-radius:8px;background:var(--warn-bg);font-size:14px}
.policy{padding:0;list-style:none}.policy li{display:flex;gap:1rem}.policy li:target{background:var(--warn-bg)}.policy a{width:2.5rem;text-align:right;color:var(--soft);text-decoration:none;flex:none}.policy code{white-space:pre-wrap}
${CODE_STYLE}${EXPLANATION_STYLE}
@media (max-width:800px){main,footer,.nav{padding-left:14px;padding-right:14px}.nav search,.nav input{width:100%;margin:0}.todo li{grid-template-columns:1fr auto}.todo li>:nth-child(2){grid-column:1/-1;grid-row:2}.todo .remedies,.todo .commands{grid-column:1/-1;justify-content:start}}
@media print{
@page{size:A4;margin:14mm 12mm}
body{font-size:9.5pt;line-height:1.35}.nav nav,.nav search,.chips,.skip,.answer,.remedy,.enter,.activity,.top form{display:none}.nav,main,footer{max-width:none;padding-left:0;padding-right:0}
.scroll{overflow:visible}table{font-size:7.5pt}th,td{padding:2px 4px}td{overflow-wrap:anywhere}td.n{overflow-wrap:normal}.w,time{white-space:normal}.wide{min-width:0}.meter{display:none}thead{display:table-header-group}tr,figure,.failure{break-inside:avoid}h2,h3{break-after:avoid}
.plots{grid-template-columns:1fr 1fr}details::details-content{content-visibility:visible;display:block}
}`;
