/**
 * Space-time diagrams of runs: interactive in pages, and static in reports and files. `layOut` is pure and computes all positions.
 * `Diagram` renders them with Preact.
 */

export { label } from '../../../plain-text.ts';
export { COLORS, Diagram } from './diagram.tsx';
export { type Layout, layOut } from './layout.ts';
export {
  type Axis,
  excerptFilter,
  type Filter,
  labelOf,
  type MessageLabels,
  messageTypes,
  type Picture,
} from './picture.ts';
export { DiagramFigure, diagramSvg } from './still.tsx';
export { DIAGRAM_STYLE } from './style.ts';
export { sentBy } from './texts.ts';
