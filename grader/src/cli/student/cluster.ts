import assert from 'node:assert';
import { existsSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { deleteFolder } from 'harness/files';
import {
  builtFile,
  bundleSubmission,
  type ClusterJob,
  ClusterRecording,
  CostReport,
  Measurement,
} from 'harness/runtime';
import * as z from 'zod';
import type { Lab } from '../../course/catalogue.ts';
import { labName } from '../../course/policy/lab-id.ts';
import { messageLabels, messagesIn, rolesIn } from '../../feedback/explanation/message-labels.ts';
import { writePicturePage } from '../../feedback/viewer/failure-page/write.ts';
import { renderCostPage } from '../../feedback/viewer/load/cost-page.tsx';
import { renderLoadPage } from '../../feedback/viewer/load/load-page.tsx';
import { openPage } from '../../feedback/viewer/page/open-browser.ts';
import { readJson } from '../../files/json.ts';
import { writeFile } from '../../files/write.ts';
import { formatCount, plainText } from '../../plain-text.ts';
import { shownPath } from '../../submissions/shown-path.ts';
import { readWithNotices } from '../../submissions/student-files.ts';
import { UsageError } from '../../usage-error.ts';
import { printTypeError } from './cluster-warning.ts';

/**
 * `npm run labN -- --cluster`: runs the nodes of a submission as separate processes with real TCP, timers and
 * files, controlled by commands on standard input. Returns exit code 1 if a node threw or broke a rule.
 * Throws `UsageError`.
 */
export async function runAsCluster(
  lab: Lab,
  folder: string,
  {
    nodes,
    load,
    open,
  }: { readonly nodes?: number | undefined; readonly load: boolean; readonly open?: boolean },
  checkCommand: string,
): Promise<number> {
  const { manifest, cluster } = lab;
  assert(cluster !== undefined, 'a lab without a cluster refuses --cluster');
  const { files } = readWithNotices(folder, lab);
  const bundle = await bundleSubmission(files, manifest.exports);
  const [problem] = bundle.problems;
  if (problem !== undefined) {
    throw new UsageError(
      `${shownPath(folder, problem.path)}:${problem.line} ${plainText(problem.message)}\nFix it first:  ${checkCommand}`,
    );
  }
  await printTypeError(lab, folder, files, bundle, checkCommand);
  const home = mkdtempSync(join(tmpdir(), 'lab-cluster-'));
  const job: ClusterJob = {
    submission: bundle.code,
    map: bundle.map,
    sourceFolder: shownPath(folder, ''),
    checkCommand,
    exports: manifest.exports,
    definition: cluster,
    ...(nodes === undefined ? {} : { nodes }),
    folder: home,
    output: join('.lab', `${load ? 'load' : 'cluster'}-${manifest.id}.json`),
    load,
  };
  try {
    const exitCode = await coordinate(job);
    if (load && exitCode !== 0) return exitCode;
    const page = (load ? writeLoadPage : writeRunPage)(lab, job.output);
    if (open && page !== undefined) await openPage(page);
    else if (open) console.error('There is no run to open: the cluster recorded none.');
    return exitCode;
  } finally {
    deleteFolder(home);
  }
}

function writeRunPage({ manifest }: Lab, file: string): string | undefined {
  if (!existsSync(file)) return undefined;
  const { trace, firstViolation } = readJson(file, ClusterRecording, { limit: 'result' });
  const page = file.replace(/json$/, 'html');
  writePicturePage(page, {
    lab: `${labName(manifest.id)}: ${manifest.title}`,
    check: '--cluster',
    title: `${formatCount(trace.length, 'step')} of ${formatCount(trace.nodes.length, 'process', 'processes')}`,
    message: '',
    description: firstViolation && `First wrong step: node ${firstViolation.node} ${firstViolation.text}.`,
    wrong: firstViolation,
    trace,
    roles: rolesIn(manifest.id),
    labels: messageLabels(manifest, messagesIn(trace)),
  });
  console.log(`Picture for your browser: ${page}`);
  return page;
}

function writeLoadPage({ manifest }: Lab, file: string): string {
  const measured = readJson(file, z.union([z.array(Measurement), CostReport]));
  const page = file.replace(/json$/, 'html');
  const name = labName(manifest.id);
  const html = Array.isArray(measured)
    ? renderLoadPage(`${name}: throughput and latency`, measured)
    : renderCostPage(`${name}: what one ${measured.unit} costs`, measured);
  writeFile(page, html);
  console.log(`\nPlots for your browser: ${page}`);
  return page;
}

/** The coordinator takes over the terminal, so it gets its job on another descriptor. */
async function coordinate(job: ClusterJob): Promise<number> {
  // Both processes receive Ctrl+C. Wait for the coordinator, which stops the nodes first.
  const wait = () => {};
  process.on('SIGINT', wait);
  const result = await execa(process.execPath, [builtFile('cluster.mjs')], {
    stdio: ['inherit', 'inherit', 'inherit', Buffer.from(`${JSON.stringify(job)}\n`)],
    cleanup: false,
    reject: false,
  });
  process.off('SIGINT', wait);
  if (result.exitCode === undefined && !result.isTerminated) throw result;
  return result.exitCode ?? 1;
}
