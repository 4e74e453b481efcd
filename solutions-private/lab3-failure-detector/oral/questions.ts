/** The oral exam questions of Lab 3. They are validated when they are read. */
const MESSAGES = ['heartbeat-reply'];

export default {
  scenarios: [
    {
      id: 'oral-crash',
      title: 'the leader crashes',
      setting: 'Three nodes with delta 100 ms. Node 2 crashes after 150 ms and stays down.',
      messages: MESSAGES,
      timers: ['timeout'],
      asksUntil: 450,
    },
    {
      id: 'oral-slow-leader',
      title: 'the leader is slow',
      setting: 'Three nodes with delta 100 ms. Node 2 is paused from 101 ms to 301 ms.',
      messages: MESSAGES,
      timers: ['timeout'],
      asksUntil: 401,
    },
  ],
  theory: [
    {
      question:
        'Is your failure detector perfect (P) if the first delay is long enough? Under which assumption?',
      good: [
        'Only with a known bound on message delays and processing times: in a synchronous system.',
        'In a partially synchronous system, the bound is unknown or holds only after some time, so only eventual accuracy is possible.',
      ],
      source: 'Cachin, Guerraoui and Rodrigues, sections 2.5 and 2.6.2 to 2.6.4',
    },
    {
      question:
        'The two sides of a partition have different leaders. Does this violate a property of Ω? When do they agree again?',
      good: [
        'No. Eventual agreement only requires that all correct nodes trust the same node after some time.',
        'After the partition heals, replies arrive. The next timeouts restore the nodes, and all nodes trust the highest one again.',
      ],
      source: 'Cachin, Guerraoui and Rodrigues, section 2.6.5, Module 2.9',
    },
  ],
};
