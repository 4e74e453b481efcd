/** Questions for oral exams on Lab 7. */
const PAPER = 'Gray and Lamport, Consensus on Transaction Commit, 2006';
const HANDOUT = 'the handout of Lab 7';

export default {
  theory: [
    {
      topic: 'blocking',
      question:
        'Both shards have voted yes, and the coordinator stays down. Why must they wait, and what would cure that?',
      good: [
        'It may have committed and answered the client, or it may abort after its restart. The shards see no difference, even if they ask each other.',
        'Let several servers agree on the decision with consensus. Any majority can then learn it, or choose to abort.',
      ],
      source: `${PAPER}, sections 3 and 4`,
    },
    {
      topic: 'the moment of commit',
      question: 'At which moment has a transfer committed, and why does an abort need no disk?',
      good: [
        'When the coordinator has synced its decision. From then on, each crash still ends in a commit at all shards.',
        'Before that sync, no shard and no client has heard of a commit. So a restarted coordinator can answer abort for all that it doesn’t find.',
      ],
      source: `${HANDOUT}, stage 3`,
    },
    {
      topic: 'locks for reads',
      question: 'A read changes nothing. Why does it take locks, and why must they survive a crash?',
      good: [
        'Without them, a transfer can commit between the read’s two votes. The read then has one old balance and one new one.',
        'The coordinator still counts a vote from before the crash, so a forgotten lock lets the same transfer through.',
      ],
      source: `${HANDOUT}, stages 1 and 3`,
    },
    {
      topic: 'deadlocks',
      question:
        'Ann pays Bob while Bob pays Ann. How could that deadlock, and how does your design prevent it?',
      good: [
        'Each transaction locks one account, and waits for the other.',
        'In the handout, a no aborts, so no transaction waits for a lock, and clients retry at random times. Wound-wait or a fixed order of locks also rules out a circle.',
      ],
      source: `${HANDOUT}, stage 1`,
    },
    {
      topic: 'receipts',
      question: 'Two servers coordinate the same request at the same time. Why is it paid only once?',
      good: [
        'Both transactions need the same locks, so one gets all its votes only after the other has ended in those shards.',
        'A shard stores the receipt together with the writes. The second coordinator finds it in the votes, and repeats the first result.',
      ],
      source: `${HANDOUT}, stage 2`,
    },
  ],
};
