/** Questions for oral exams on Lab 6. */
const PAPER = 'Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm, 2014';

export default {
  theory: [
    {
      topic: 'entries of earlier terms',
      question:
        'An entry of an earlier term is on a majority. Why can’t the leader commit it, and what makes it committed?',
      good: [
        'A node with an entry of a later term at that index can still win, because its log is more up-to-date. It then replaces the entry.',
        'Once an entry of the leader’s own term is on a majority, no such node can win. That commits all entries before it.',
      ],
      source: `${PAPER}, section 5.4.2 and Figure 8`,
    },
    {
      topic: 'what is stored',
      question: 'Which fields does your replica store, and why not commitIndex?',
      good: [
        'The term and the vote, or it could vote twice in a term. The log, because leaders have counted its confirmations.',
        'What is committed stays committed. The next leader commits an entry of its own term, and tells the followers.',
      ],
      source: `${PAPER}, Figure 2`,
    },
    {
      topic: 'reads without the log',
      question: 'What must a leader do before it answers a balance without an entry in the log?',
      good: [
        'Commit an entry of its own term, so that it knows all that is committed.',
        'Hear from a majority after the read has arrived, because it may have been replaced.',
      ],
      source: `${PAPER}, section 8`,
    },
    {
      stage: 'snapshots',
      topic: 'snapshots',
      question: 'Why does a snapshot need the sessions, and the term of its last entry?',
      good: [
        'Without the sessions, a repeated request would run again on this replica, but not on the others.',
        'The consistency check of the next entry needs that term, and so does a vote if no entry follows.',
      ],
      source: `${PAPER}, sections 7 and 8`,
    },
  ],
};
