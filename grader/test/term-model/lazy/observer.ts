/** Playing takes much longer than looking, so laws 7, 8 and 11 to 18 look at the same terms. */
import type { Reach } from '../laws/reach.ts';
import { checkAdviceNeverHurts } from './advice-never-hurts.ts';
import type { Observer } from './assistant.ts';
import { checkLog, checkMail, checkRun } from './cron/faults-reach-a-person.ts';
import { checkPosts, checkReminders, hearsOfNews } from './cron/hears-of-news.ts';
import {
  checkHoldsAreMailed,
  checkLastChancesAreMailed,
  checkLateFailuresAreConfirmed,
} from './cron/nobody-fails-unseen.ts';
import { checkGroupPages, checkNeededPoints, checkNoPastOffers } from './cron/true-page.ts';
import { checkFinalGrades } from './final-is-true.ts';
import { checkNothingIsEarly } from './next-step.ts';
import { noSurprise } from './no-surprise.ts';
import { checkNobodyIsForgotten } from './nobody-forgotten.ts';
import { checkProgress, checkWaitIsAhead } from './progress.ts';

/** For one term. */
export function observer(reach: Reach): Observer {
  const checkNoSurprise = noSurprise(reach);
  const checkNews = hearsOfNews(reach);
  return {
    onStep: checkProgress,
    onReport(assistant) {
      checkAdviceNeverHurts(assistant, reach);
      checkFinalGrades(assistant, reach);
      checkNothingIsEarly(assistant);
      checkNobodyIsForgotten(assistant, reach);
      checkLateFailuresAreConfirmed(assistant, reach);
      checkWaitIsAhead(assistant.play.commands.at(-1));
    },
    onCron(assistant) {
      checkRun(assistant, reach);
      checkLog(assistant);
      if (assistant.play.world.isTokenExpired) return;
      checkMail(assistant, reach);
      checkHoldsAreMailed(assistant, reach);
      checkNothingIsEarly(assistant);
      checkLateFailuresAreConfirmed(assistant, reach);
    },
    onMorning(assistant) {
      checkNoSurprise(assistant);
      checkPosts(assistant);
      if (!assistant.term.hasCron) return;
      checkNews(assistant);
      checkReminders(assistant, reach);
      checkNoPastOffers(assistant);
      checkNeededPoints(assistant, reach);
      checkGroupPages(assistant);
      checkLastChancesAreMailed(assistant, reach);
    },
  };
}
