import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { PageData } from '../../../src/feedback/viewer/failure-page/page-data.ts';
import {
  cutsWithoutShownLoss,
  downNodesDrawnAsUp,
  namedNodesNotDrawn,
} from '../../feedback/picture/truth.ts';

/** For each page in a folder that has a picture and its whole run: what the picture gets wrong. */
export function judgePictures(folder: string): string[][] {
  return readdirSync(folder)
    .filter((name) => name.endsWith('.html'))
    .flatMap((name) => {
      const [, json] = /id="data">([^<]*)</.exec(readFileSync(join(folder, name), 'utf8'));
      const { trace, explanation }: PageData = JSON.parse(json);
      const { picture, sentence } = explanation;
      if (!picture || !trace || trace.steps.length < trace.length) return [];
      const faults = [
        ...downNodesDrawnAsUp(picture, trace).map((node) => `draws node ${node} as up`),
        ...cutsWithoutShownLoss(picture, trace).map((cut) => `shows no loss after "${cut}"`),
        ...namedNodesNotDrawn(picture, sentence).map((node) => `lacks node ${node}`),
      ];
      return [faults.map((fault) => `${name} ${fault}`)];
    });
}
