import { CODE_STYLE } from '../../feedback/viewer/code/style.ts';
import { DIAGRAM_STYLE } from '../../feedback/viewer/diagram/index.ts';
import { THEME } from '../../feedback/viewer/page/theme.ts';
import { plainText } from '../../plain-text.ts';

const STYLE = `
body{font-size:14px}
main{max-width:200mm;margin:0 auto;padding:6mm}
body>footer{text-align:center;color:var(--soft);font-size:12px;padding:0 6mm 6mm}
h1,h2,h3,p,ul,ol,pre,figure{margin:0}
h1{font-size:24px}h2{font-size:18px}h3{font-size:14px;line-height:1.35}
ul{padding-left:5mm}
.sheet,.copy{display:flex;flex-direction:column;gap:4mm}
.shown{border-top:1px solid var(--line);margin-top:10mm;padding-top:8mm}
.top{display:flex;flex-wrap:wrap;justify-content:space-between;align-items:baseline;gap:0 6mm}
.notes{font-size:13px;padding:2mm 3mm;border-radius:1mm;background:var(--warn-bg);list-style:none}
.questions{list-style:none;padding:0;display:flex;flex-direction:column;flex:1}
.questions li{flex:1 0 auto;min-height:26mm;border-top:1px solid var(--faint);padding-top:2.5mm;display:grid;grid-template-columns:6mm 1fr auto;align-content:start;gap:0 1mm}
.questions b,.outcome b{font-weight:600}
.marks{display:flex;gap:3mm;white-space:nowrap}.questions .marks{color:var(--soft);font-size:12px;padding:.3mm 0 0 4mm}
.box{display:inline-block;width:3.4mm;height:3.4mm;border:1px solid var(--soft);border-radius:.5mm;vertical-align:-.5mm;margin-right:1mm}
.outcome{display:flex;flex-wrap:wrap;gap:2mm 6mm;border-top:1.5px solid var(--ink);padding-top:3mm}
.field{display:flex;flex:1 0 40mm;align-items:baseline;gap:1.5mm}.field::after{content:'';flex:1;border-bottom:1px solid var(--soft)}
.answers{display:flex;flex-direction:column;gap:3.5mm;font-size:13px;line-height:1.4}
.answers li{margin-top:.6mm;overflow-wrap:anywhere}
pre{margin-top:1.5mm;padding:1.5mm 2mm;border-radius:1mm;background:var(--panel);font-size:12px;line-height:1.4;white-space:pre-wrap;overflow-wrap:anywhere;tab-size:2}
code{font-size:.93em;overflow-wrap:anywhere}
.exhibit{margin-bottom:6mm}.exhibit>*{break-inside:avoid}
figure.picture details{display:none}figcaption{color:var(--soft);font-size:12px}
figure.picture svg{display:block;min-width:600px;max-width:100%;height:auto}
table{border-collapse:collapse;width:100%;font-size:13px;font-variant-numeric:tabular-nums}
th,td{border-bottom:1px solid var(--line);padding:1mm 2mm 1mm 0;text-align:left;vertical-align:top}td.n,th.n{text-align:right;white-space:nowrap;padding-right:4mm}
thead th{color:var(--soft);font-weight:500}
@media(max-width:600px){.questions li{grid-template-columns:6mm 1fr}.questions .marks{grid-column:2;padding-left:0}}
@media print{
body{font-size:9.6pt}h1{font-size:17pt}h2{font-size:13pt}h3{font-size:9.6pt}
main{max-width:none;padding:0}body>footer{display:none}
/* A sheet fills one page: 270 mm without its margins. */
.sheet{height:268mm}.shown .exhibit+.exhibit,.shown{break-before:page;border:0;margin:0;padding:0}
.notes,.answers{font-size:8.6pt}.answers{line-height:1.33}.questions .marks,figcaption{font-size:8pt}
pre,.code pre{font-size:7.6pt;line-height:1.33}table{font-size:8.8pt}
h2,h3{break-after:avoid}tr{break-inside:avoid}
figure.picture svg{min-width:0;max-height:155mm;width:auto}.answers figure svg{max-height:110mm}
}`;

/** The style of a packet for A4 paper and for screens. `name` is printed on each page, with the page number. */
export function packetStyle(name: string): string {
  const font = 'font:8pt system-ui,"DejaVu Sans",sans-serif;color:#5b6876';
  return `${THEME}${DIAGRAM_STYLE}${CODE_STYLE}${STYLE}
@page{size:A4;margin:12mm 12mm 15mm;
@bottom-left{content:${cssString(plainText(name))};${font}}
@bottom-right{content:"Confidential · page " counter(page) " of " counter(pages);${font}}}`;
}

/** Quotes a text that may contain anything. */
function cssString(text: string): string {
  return `"${text.replace(/[^\w ]/gu, (character) => `\\${character.codePointAt(0)?.toString(16)} `)}"`;
}
