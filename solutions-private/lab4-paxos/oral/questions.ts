/** Questions for oral exams about Lab 4. */

export default {
  theory: [
    {
      topic: 'termination',
      question:
        'While two nodes trust themselves, your nodes may never decide. Why is this allowed, and which result says that it is unavoidable?',
      good: [
        'Safety never depends on timing. Termination requires a leader that all nodes trust, and messages that arrive in time.',
        'Fischer, Lynch and Paterson: no deterministic algorithm solves consensus in an asynchronous system if one process may crash.',
        'Ω adds what is missing, but only from some unknown time on.',
      ],
      source: 'Fischer, Lynch and Paterson 1985; Cachin, Guerraoui and Rodrigues, sections 2.6.5 and 5.3',
    },
    {
      topic: 'majorities',
      question: 'How many of five nodes may crash, and why not one more?',
      good: [
        'Two: three nodes are a majority.',
        'After three crashes, no majority is left. With smaller quorums, two of them may share no node, and two values could be chosen.',
      ],
      source: 'Lamport, Paxos Made Simple, section 2.2',
    },
    {
      topic: 'round numbers',
      question: 'Why do different nodes never use the same round? What could happen otherwise?',
      good: [
        'Node i has the rounds i, i + n, i + 2n, …',
        'Each round has only one value. Otherwise, learners could count acceptors of different values, and a promise could report either one.',
      ],
      source: 'Lamport, Paxos Made Simple, section 2.5',
    },
  ],
};
