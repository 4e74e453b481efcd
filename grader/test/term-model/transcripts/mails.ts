import { Temporal } from 'temporal-polyfill';
import type { Play } from '../laws/play.ts';
import { Cron } from '../lazy/cron/cron.ts';
import { mentionsOf } from '../lazy/pages.ts';

const TIME_ZONE = 'Europe/Oslo';

/** Runs cron on each morning from tomorrow to `lastDay`, and returns the mails of Ann and the assistant. */
export async function mailsUntil(play: Play, lastDay: string): Promise<string | undefined> {
  const cron = new Cron(play);
  const mails: string[] = [];
  let day = Temporal.Instant.fromEpochMilliseconds(Date.now()).toZonedDateTimeISO(TIME_ZONE).toPlainDate();
  while (day.toString() < lastDay) {
    day = day.add({ days: 1 });
    play.setTime(day.toZonedDateTime({ timeZone: TIME_ZONE, plainTime: '06:00' }).epochMilliseconds);
    const { errors, at } = await cron.run();
    for (const { text } of mentionsOf(play, 'ann', at - 1))
      mails.push(formatMail(`${day}, to Ann`, text.replace(/<!--.*?-->/g, '')));
    if (errors !== '') mails.push(formatMail(`${day}, to the assistant`, errors));
  }
  return mails.length === 0 ? undefined : mails.join('\n\n');
}

function formatMail(header: string, text: string): string {
  return [header, ...text.split('\n').filter(Boolean)].join('\n    ');
}
