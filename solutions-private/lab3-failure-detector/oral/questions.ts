/** The oral exam questions of Lab 3. They are validated when they are read. */

export default {
  theory: [
    {
      topic: 'perfect failure detectors',
      question:
        'Is your failure detector perfect (P) if the first delay is long enough? Under which assumption?',
      good: [
        'Only with a known bound on message delays and processing times: in a synchronous system.',
        'In a partially synchronous system, the bound is unknown or holds only after some time, so only eventual accuracy is possible.',
      ],
      source: 'Cachin, Guerraoui and Rodrigues, sections 2.5 and 2.6.2 to 2.6.4',
    },
    {
      topic: 'partitions',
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
