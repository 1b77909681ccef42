import { describe, expect, it } from 'vitest';
import { encodeEnvelope, encodeOpenSession, encodeOperation } from '../../store/index.js';
import { wordsToldMax } from '../../trace/index.js';
import { WordsTold } from './words-told.js';

const put = (value: string, client = 'n2'): Uint8Array =>
  encodeEnvelope({
    client,
    session: 1,
    sequence: 1,
    firstUnanswered: 1,
    operation: encodeOperation({ op: 'put', path: '/lunch', value }),
  });

describe('CommandReporter', () => {
  it('reports an entry once with its author, and again only under another epoch', () => {
    const told = new WordsTold();
    const tea = { index: 4, reign: 2, command: put('tea') };
    told.add([tea]);
    expect(told.news()).toEqual({ type: 'written', entries: [[4, 2, 'n2', 'put /lunch tea', '1/1']] });
    told.add([tea]);
    expect(told.news()).toBeNull();
    told.add([{ ...tea, reign: 3 }]);
    expect(told.news()?.entries).toHaveLength(1);
  });

  it('reports only the newest entries of a burst and skips those without text', () => {
    const told = new WordsTold();
    told.add([{ index: 1, reign: 1, command: encodeOpenSession('n2', 'a') }]);
    const watch = encodeOperation({ op: 'watch', path: '/lunch', of: 'value' });
    const session = { client: 'n2', session: 1, sequence: 1, firstUnanswered: 1 };
    told.add([{ index: 2, reign: 1, command: encodeEnvelope({ ...session, operation: watch }) }]);
    expect(told.news()).toBeNull();
    const many = Array.from({ length: 3 * wordsToldMax }, (_, i) => i + 1);
    told.add(many.map((index) => ({ index, reign: 1, command: put(`${index}`) })));
    expect(told.news()?.entries.map(([index]) => index)).toEqual(many.slice(-wordsToldMax));
  });
});
