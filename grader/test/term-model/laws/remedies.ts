/** Part of law 6: each command that `deadline` prints under a finding settles it. */
import { expect } from 'vitest';
import { DAY, DUE, type LabId, localTime } from '../world.ts';
import { withTrueEffects } from './effects.ts';
import type { Play } from './play.ts';
import type { Reach } from './reach.ts';
import { findingsIn, optionIn, wordsOf } from './screen.ts';
import { STUDENTS } from './terms.ts';

/** Fills in the placeholders of a command. A failure by late days is listed with every lab, but its commands name one. */
function argumentsOf(command: string, listedIn: LabId): string[] {
  const lab = command.includes(' --lab ') ? `lab${optionIn(wordsOf(command), '--lab')}` : listedIn;
  const time = DUE[lab] + (command.includes('--until') ? DAY : 0);
  const typed = { 'YYYY-MM-DD HH:MM': localTime(time), '<points>': '5', '': 'Asked' };
  return wordsOf(command).map((word) => typed[word] ?? word);
}

export async function checkRemedies(play: Play, reach: Reach) {
  const { office } = play;
  for (const lab of play.term.labs) {
    const deadline = () => office.run('deadline', ...play.source(lab), '--yes', '--by', 'ta');
    const findings = findingsIn((await deadline()).printed);
    for (const who of STUDENTS.filter((one) => play.lab(one, lab).open !== ''))
      expect(
        findings.flatMap(({ commands }) => commands),
        `the remedies for ${who}`,
      ).not.toEqual([]);
    // Only a person can make a corrected copy of an upload.
    for (const { text, commands } of findings)
      for (const command of commands.filter((one) => !one.includes('<name or path>')))
        await office.tryOut(async () => {
          play.wait();
          const args = argumentsOf(command, lab);
          const { exitCode, printed } = await withTrueEffects(play, () => office.run(...args), reach);
          expect(exitCode, `${command}: ${printed}`).not.toBe(2);
          const after = await deadline();
          expect(after.exitCode, `deadline after ${command}: ${after.printed}`).not.toBe(2);
          // Another member of the group can still have the finding, with a command of their own.
          const left = findingsIn(after.printed).filter((one) => one.text === text);
          expect(
            left.flatMap((one) => one.commands),
            `"${text}" after ${command}`,
          ).not.toContain(command);
          reach(`settled by ${args[0] === 'enter' ? `enter ${args[1]}` : args[0]}`);
        });
  }
}
