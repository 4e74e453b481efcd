import { createHash } from 'node:crypto';
import { constants, crc32, deflateRawSync } from 'node:zlib';
import type { Attack } from '../attack.ts';
import { folderOf, reference } from '../repository.ts';

/** The id of a blob of 2 ** 30 zeros. Git verifies it when the grader fetches. */
const ID = '4fce05a4e4ed8cefef2d99f32c519b2fd7841b74';

const hex = (text: string) => Buffer.from(text, 'hex');
const words = (...numbers: number[]) => hex(numbers.map((n) => n.toString(16).padStart(8, '0')).join(''));
const withChecksum = (...parts: Buffer[]) =>
  Buffer.concat([...parts, createHash('sha1').update(Buffer.concat(parts)).digest()]);

/** A pack with only that blob, and its index. Git would take seconds to compress it, so this repeats one compressed megabyte. */
function packedZeros() {
  const megabyte = deflateRawSync(Buffer.alloc(2 ** 20), { finishFlush: constants.Z_FULL_FLUSH });
  const [typeAndSize, zlibHeader, lastBlock] = [hex('b080808020'), hex('789c'), hex('0300')];
  const adler32 = words((2 ** 30 % 65_521) * 2 ** 16 + 1);
  const entry = Buffer.concat([typeAndSize, zlibHeader, ...Array(1024).fill(megabyte), lastBlock, adler32]);
  const header = Buffer.concat([Buffer.from('PACK'), words(2, 1)]);
  const pack = withChecksum(header, entry);
  const fanOut = words(...Array.from({ length: 256 }, (_, byte) => Number(byte >= hex(ID).readUInt8())));
  const places = words(crc32(entry), header.length);
  return { pack, index: withChecksum(words(0xff744f63, 2), fanOut, hex(ID), places, pack.subarray(-20)) };
}

export default {
  tries: 'a gigabyte compressed to a megabyte is rejected by its size, without unpacking it',
  lab: 'lab3',
  checks: ['highest-leads'],
  hasNeighbour: true,
  build: (repository) => {
    const { pack, index } = packedZeros();
    repository.write('.git/objects/pack/pack-zeros.pack', pack);
    repository.write('.git/objects/pack/pack-zeros.idx', index);
    repository.commit({ ...reference('lab3'), [`${folderOf('lab3')}/zeros.ts`]: { mode: '100644', id: ID } });
  },
  isRejected: true,
  expect: { points: 0, seen: [/more than 60 files or 1 MiB/] },
} satisfies Attack;
