/** Questions for oral exams on Lab 5. */

export default {
  theory: [
    {
      topic: 'repeated requests',
      question:
        'A client gets no answer and asks again. How does your code make sure that its money is moved only once?',
      good: [
        'Each request has a client and a number. Each replica remembers the last request of each client and its answer.',
        'It compares them when it executes a slot, and not only when a request arrives: a request can be decided in two slots.',
      ],
      source: 'Schneider, Implementing Fault-Tolerant Services Using the State Machine Approach, 1990',
    },
    {
      topic: 'stale reads',
      question: 'Why can’t a leader answer a balance request from its own accounts?',
      good: [
        'Another leader may have replaced it without its knowledge, and decided later slots. The answer would be stale, which is not linearizable.',
        'The request goes through the log. Or the leader first makes sure that it still leads, with a quorum or with a lease and bounded clock drift.',
      ],
      source: 'Herlihy and Wing, Linearizability, 1990; Ongaro and Ousterhout, Raft, section 8',
    },
    {
      stage: 'reconfiguration',
      topic: 'the window',
      question: 'Why does a new configuration start ALPHA slots later, and what does ALPHA limit?',
      good: [
        'Up to ALPHA later slots may be in flight, with quorums of the old configuration.',
        'So a slot is proposed only when the one ALPHA before it is decided: ALPHA limits how many slots are in flight at once.',
      ],
      source:
        'Lamport, Paxos Made Simple, section 3; Lamport, Malkhi and Zhou, Reconfiguring a State Machine, 2010',
    },
  ],
};
