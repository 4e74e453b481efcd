/** `npm run handout -- --site DIR`: writes a site, and with `--serve` shows it. */
import { join, relative } from 'node:path';
import { listedLabs } from '../../../authoring/handout/listed-labs.ts';
import { readLabSecrets } from '../../../authoring/handout/secrets.ts';
import { INDEX } from '../../../authoring/site/paths.ts';
import { serveSite } from '../../../authoring/site/serve.ts';
import { requireSiteFolder, writeSite } from '../../../authoring/site/site-folder.ts';
import { siteTree } from '../../../authoring/site/site-tree.ts';
import { readSiteSource } from '../../../authoring/site/source.ts';
import { parseLabs } from '../../../course/parse-labs.ts';
import { untilInterrupted } from '../../../feedback/viewer/page/local-server.ts';
import { adviseTunnel, openAddress } from '../../../feedback/viewer/page/open-browser.ts';
import { formatCount } from '../../../plain-text.ts';
import { keepHandedOut } from '../../../submissions/starter-history.ts';
import { privateFolderPath, type TermRules } from '../../../term/gradebook/gradebook.ts';

export interface SiteOptions {
  readonly serve?: boolean | undefined;
  readonly labs?: string | undefined;
  readonly private?: string | undefined;
}

/** Returns the exit code. */
export async function siteCommand(
  root: string,
  folder: string,
  options: SiteOptions,
  term: TermRules | undefined,
): Promise<number> {
  const { numbers, notes } =
    options.labs === undefined ? listedLabs(term?.course) : { numbers: parseLabs(options.labs), notes: [] };
  const privateFolder = privateFolderPath(options.private);
  requireSiteFolder(folder, privateFolder);
  const source = readSiteSource(root, numbers, privateFolder, term);
  const site = siteTree(source, readLabSecrets(root), privateFolder);
  writeSite(folder, site);
  // Students can take their starter code from the site.
  if (source.isCourse) keepHandedOut(root, source.labs);

  const shown = relative(process.cwd(), folder) || '.';
  const labs = source.labs.map(({ manifest }) => manifest.id).join(', ');
  const pageCount = [...site.keys()].filter((path) => path.endsWith('.html')).length;
  const audience = source.isCourse ? "with your course's points and rules" : 'for learning alone';
  console.log([...notes, `${shown}: ${labs}, ${formatCount(pageCount, 'page')}, ${audience}`].join('\n'));
  if (options.serve !== true) {
    console.log(`Open this page in a browser:  ${join(shown, INDEX)}`);
    console.log('Its editor needs a web server. To start one, add --serve.');
    return 0;
  }
  const { address, close } = await serveSite(folder);
  const interrupted = untilInterrupted();
  console.log(`Serving it at ${address}\nStop with Ctrl+C.`);
  adviseTunnel(address);
  openAddress(address);
  await interrupted;
  await close();
  return 0;
}
