import { plainText } from '../../plain-text.ts';
import { Exhibit, exhibitSheets } from './exhibits.tsx';
import type { Packet } from './packet.ts';
import { formatPoints, Header, renderPacket } from './packet-page.tsx';
import { shorten } from './trace-text.ts';

const MAX_NOTES = 5;
const MAX_NOTE_LENGTH = 220;

/**
 * Renders the examiner's packet: questions with room for notes, answers on the back, and a second sheet of paper to show to the
 * student. `replay`: the command that repeats the run of a question.
 */
export function examinerPage(packet: Packet, replay: (question: number) => string): string {
  const { questions } = packet;
  const sheets = exhibitSheets(questions);
  const pageOf = (number: number) => {
    const index = sheets.findIndex((sheet) => sheet.some((one) => one.number === number));
    return index < 0 ? undefined : index + 3;
  };
  return renderPacket(
    packet,
    <>
      <section class="sheet">
        <Header packet={packet} />
        <Facts packet={packet} />
        <ol class="questions">
          {questions.map(({ question }, i) => (
            <li>
              <b>{i + 1}</b>
              <div>
                <b>{plainText(question)}</b>{' '}
                {pageOf(i + 1) === undefined ? null : <a href={`#question-${i + 1}`}>Page {pageOf(i + 1)}</a>}
              </div>
              <Boxes titles={['good', 'partly', 'no']} />
            </li>
          ))}
        </ol>
        <div class="outcome">
          <b>Outcome</b>
          <Boxes titles={['passed', 'not passed']} />
          <span class="field">Examiner</span>
          <span class="field">Date</span>
        </div>
      </section>
      <Answers packet={packet} replay={replay} />
      {sheets.map((exhibits) => (
        <section class="sheet">
          {exhibits.map((exhibit) => (
            <Exhibit {...exhibit} />
          ))}
        </section>
      ))}
    </>,
  );
}

function Facts({ packet }: { readonly packet: Packet }) {
  const { group, student, result, written, missing } = packet;
  const partners = group.members.filter(({ login }) => login !== student.login).map(({ name }) => name);
  const { own = 0, ofGroup = 0 } = written?.share ?? {};
  const facts = [
    ...[student.login, student.studentId].filter((id) => id !== ''),
    formatPoints(result),
    partners.length === 0 ? 'no partner' : `${group.name} with ${partners.join(' and ')}`,
    ...(ofGroup === 0 ? [] : [`git: ${own} of ${ofGroup} lines (${Math.round((100 * own) / ofGroup)} %)`]),
  ];
  const failed = (result?.checks ?? []).filter(({ verdict }) => verdict !== 'pass');
  const notes = [
    ...missing,
    ...(result?.adjustments ?? []),
    ...(written?.flags ?? []),
    ...(failed.length === 0 ? [] : [`Failed checks: ${failed.map(({ title }) => title).join('; ')}`]),
  ];
  return (
    <>
      <p>{plainText(facts.join(' · '))}</p>
      {notes.length === 0 ? null : (
        <ul class="notes">
          {notes.slice(0, MAX_NOTES).map((note) => (
            <li>{plainText(shorten(note, MAX_NOTE_LENGTH))}</li>
          ))}
        </ul>
      )}
    </>
  );
}

function Boxes({ titles }: { readonly titles: readonly string[] }) {
  return (
    <span class="marks">
      {titles.map((title) => (
        <span>
          <span class="box" />
          {title}
        </span>
      ))}
    </span>
  );
}

function Answers({ packet, replay }: { readonly packet: Packet; readonly replay: (n: number) => string }) {
  const { id, questions, student } = packet;
  const firstRun = questions.findIndex(({ run }) => run !== undefined) + 1;
  return (
    <section class="sheet">
      <header class="top">
        <h2>Answers</h2>
        <span class="soft">{plainText(student.name)}</span>
      </header>
      <div class="answers">
        {questions.map(({ question, good }, i) => (
          <div>
            <h3>
              {i + 1}. {plainText(question)}
            </h3>
            <ul>
              {good.map((line) => (
                <li>{plainText(line)}</li>
              ))}
            </ul>
          </div>
        ))}
        <p class="soft">
          Enter the outcome in <code>marking.csv</code>, row <code>{plainText(id)}</code>.
          {firstRun === 0 ? null : (
            <>
              {' '}
              To repeat the run of question {firstRun}: <code>{plainText(replay(firstRun))}</code>
            </>
          )}
        </p>
      </div>
    </section>
  );
}
