/** Questions for oral exams about Lab 4. */
const MESSAGES = ['prepare', 'promise', 'accept', 'learn'];

export default {
  scenarios: [
    {
      id: 'oral-one-leader',
      title: 'one leader',
      setting:
        'Three nodes, all of which trust node 2. At the start, clients propose "v0" to node 0 and "v2" to node 2.',
      messages: MESSAGES,
      asksUntil: 300,
    },
    {
      id: 'oral-two-leaders',
      title: 'two leaders',
      setting:
        'Three nodes. Node 0 trusts itself, nodes 1 and 2 trust node 1. A client proposes "v0" to node 0 at the start, and another proposes "v1" to node 1 after 8 ms. Messages from 0 to 2 take 15 ms longer.',
      messages: MESSAGES,
      asksUntil: 408,
    },
    {
      id: 'oral-crashed-leader',
      title: 'a leader that crashes and restarts',
      setting:
        'Three nodes, which trust node 2 at first. It crashes after 6 ms. At 400 ms, the others trust node 1. Clients propose "v1" to node 1 and "v2" to node 2. Node 2 restarts at 606 ms.',
      messages: MESSAGES,
      asksUntil: 706,
    },
  ],
  theory: [
    {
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
      question: 'How many of five nodes may crash, and why not one more?',
      good: [
        'Two: three nodes are a majority.',
        'After three crashes, no majority is left. With smaller quorums, two of them may share no node, and two values could be chosen.',
      ],
      source: 'Lamport, Paxos Made Simple, section 2.2',
    },
    {
      question: 'Why do different nodes never use the same round? What could happen otherwise?',
      good: [
        'Node i has the rounds i, i + n, i + 2n, …',
        'Each round has only one value. Otherwise, learners could count acceptors of different values, and a promise could report either one.',
      ],
      source: 'Lamport, Paxos Made Simple, section 2.5',
    },
  ],
};
