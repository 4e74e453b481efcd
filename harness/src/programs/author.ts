/** `harness/author` as the programs pass it to a lab. The lab may be of any release, so old options are translated first. */
export * from '../author.ts';
export { defineLab } from '../deprecated/manifest.ts';
export {
  canReach,
  explore,
  property,
  reach,
  simulate,
} from '../deprecated/options.ts';
