import { plainText } from '../../plain-text.ts';
import { MARKS } from '../gradebook/tables/attempts.ts';
import { Exhibit, Run } from './exhibits.tsx';
import type { Packet } from './packet.ts';
import { formatPoints, Header, renderPacket } from './packet-page.tsx';
import { forStudent } from './question.ts';

const MAX_NOTES = 5;
const MAX_NOTE_LENGTH = 220;

/**
 * Renders the examiner's packet: questions with room for notes, the answers, and the pages to show to the
 * student. `replay`: the command that repeats the run of a question.
 */
export function examinerPage(packet: Packet, replay: (question: number) => string): string {
  const { questions } = packet;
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
                <b>{plainText(question)}</b>
              </div>
              <Boxes titles={MARKS} />
            </li>
          ))}
        </ol>
        <div class="outcome">
          <b>Outcome</b>
          <Boxes titles={['passed', 'failed', 'absent']} />
          <span class="field">Examiner</span>
          <span class="field">Date</span>
        </div>
      </section>
      <Answers packet={packet} replay={replay} />
      <section class="shown">
        {questions.map(
          (one, i) => one.kind !== 'theory' && <Exhibit number={i + 1} asked={forStudent(one)} />,
        )}
      </section>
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
            <li>
              {plainText(note.slice(0, MAX_NOTE_LENGTH))}
              {note.length > MAX_NOTE_LENGTH && '…'}
            </li>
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
    <section class="shown">
      <header class="top">
        <h2>Answers</h2>
        <span class="soft">{plainText(student.name)}</span>
      </header>
      <div class="answers">
        {questions.map(({ kind, question, good, run }, i) => (
          <div>
            <h3>
              {i + 1}. {plainText(question)}
            </h3>
            <ul>
              {good.map((line) => (
                <li>{plainText(line)}</li>
              ))}
            </ul>
            {kind === 'needed-line' && run && <Run trace={run.trace} />}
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
