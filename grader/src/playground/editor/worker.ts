/** The worker in which the editor's compiler runs, so that typing never waits for it. */
import { downloadParser } from 'harness/page';
import type { FromWorker, ToWorker } from './language/questions.ts';
import { LanguageService } from './language/service.ts';

let service: LanguageService | undefined;

async function replyTo(message: ToWorker): Promise<FromWorker> {
  if (message.type === 'question') return { type: 'answer', answer: service?.answer(message) };
  const [response] = await Promise.all([fetch(message.typesUrl), downloadParser()]);
  if (!response.ok) throw new Error(`the download of the types failed with status ${response.status}`);
  service = new LanguageService(await response.json());
  return { type: 'ready' };
}

addEventListener('message', async ({ data }: MessageEvent<ToWorker>) => {
  const reply = await replyTo(data).catch(
    (error: unknown): FromWorker => ({
      type: 'failed',
      reason: error instanceof Error ? error.message : String(error),
    }),
  );
  postMessage(reply);
});
