import { defineLab } from 'harness/author';
import { AGREEMENT, INTEGRITY, VALIDITY } from './guarantees.ts';

export default defineLab({
  id: 'lab@N@',
  title: '@TITLE@',
  folder: '@FOLDER@',
  files: ['**/*.ts'],
  exports: { BroadcastNode: 'broadcast-node.ts' },
  example: {
    title: 'The sender crashes halfway',
    text: 'Node 0 reaches only node 1 before it crashes. Node 1 relays the text, so node 2 delivers it too.',
  },
  seed: 1,
  guarantees: [INTEGRITY, VALIDITY, AGREEMENT],
  parts: [{ id: 'broadcast', title: 'Reliable broadcast' }],
  stages: [
    { id: 'no-loss', title: 'No message is lost' },
    { id: 'loss', title: 'Messages are lost' },
    { id: 'crashes', title: 'The sender crashes' },
  ],
});
