/** Runs the compiler's worker for as long as the editor is on the page. */
import { useEffect, useState } from 'preact/hooks';
import type { Urls } from '../../exercise.ts';
import { LanguageClient, type LanguageStatus } from './client.ts';

export interface Language {
  readonly status: LanguageStatus;
  /** Replaces the worker with a new one. */
  readonly restart: () => void;
}

/** The worker starts once it `isWanted`. `onClient` gets the client of each new worker. */
export function useLanguage(
  { languageWorker, types }: Urls,
  isWanted: boolean,
  onClient: (client: LanguageClient) => void,
): Language {
  const [status, setStatus] = useState<LanguageStatus>({ type: 'loading' });
  const [restartCount, setRestartCount] = useState(0);
  useEffect(() => {
    // A page that is opened from a file may not start workers.
    if (location.protocol === 'file:') {
      setStatus({ type: 'stopped', reason: 'the page needs a web server' });
      return undefined;
    }
    if (!isWanted) return undefined;
    setStatus({ type: 'loading' });
    const worker = new Worker(languageWorker, { type: 'module' });
    const client = new LanguageClient(worker, new URL(types, location.href).href, setStatus);
    onClient(client);
    return () => client.close();
  }, [languageWorker, types, isWanted, restartCount]);
  return { status, restart: () => setRestartCount((count) => count + 1) };
}
