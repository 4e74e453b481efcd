import { checksOf, expect, fc, property } from 'harness/author';
import type { Lab2Check } from '../../../labs/lab2-networking/checks/interface.ts';
import { ask, format, startUdpServer } from '../../../labs/lab2-networking/checks/support/udp.ts';

const check = checksOf<Lab2Check>('udp');

const text = fc
  .array(fc.constantFrom('a', 'Z', ' ', '\n', '1', '|:|', '|', 'é', 'Ä', 'ж', '漢', '🦀'), { maxLength: 12 })
  .map((characters) => characters.join(''));

check(
  'udp-any-text',
  {
    title: 'UPPER and LOWER work for any text',
    points: 1,
    requires: ['2.3', '2.4'],
    hint: 'The text can contain |:| and line breaks.',
  },
  property(
    [fc.boolean(), text],
    async (student, isUpper, content) => {
      const port = await student.shared('server', startUdpServer);
      const request = `${isUpper ? 'UPPER' : 'LOWER'}|:|${content}`;
      const [answer] = await ask(student, port, [request]);
      expect(answer, `the answer to ${format(request)}`).toBe(
        isUpper ? content.toUpperCase() : content.toLowerCase(),
      );
    },
    { runs: 60 },
  ),
);
