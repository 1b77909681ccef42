import { expect, test } from 'vitest';
import { encodeEnvelope, encodeOpenSession, encodeOperation } from '../../store/index.js';
import { proposedToldMax } from '../../trace/index.js';
import { ProposalsTold } from './proposals-told.js';

const said = (value: string, client = 'n2'): Uint8Array =>
  encodeEnvelope({
    client,
    session: 1,
    sequence: 1,
    firstUnanswered: 1,
    operation: encodeOperation({ op: 'put', path: '/lunch', value }),
  });
const proposal = (sequence: number, ...commands: readonly Uint8Array[]) => ({
  sequence,
  reign: 0,
  digest: 'abcd',
  commands,
});

test('reports each accepted proposal once and in order, including empty ones', () => {
  const told = new ProposalsTold();
  told.add([proposal(1, said('tea'), said('pizza', 'n3')), proposal(2)]);
  const [first, second] = told.news();
  expect(first?.entries).toEqual([
    ['n2', 'put /lunch tea', '1/1'],
    ['n3', 'put /lunch pizza', '1/1'],
  ]);
  expect(second).toMatchObject({ sequence: 2, entries: [] });
  expect(told.news()).toEqual([]);
});

test('reports only the newest proposals and their first commands, and skips those without text', () => {
  const told = new ProposalsTold();
  told.add([proposal(1, encodeOpenSession('n2', 'a'))]);
  expect(told.news()).toEqual([]);
  told.add(
    Array.from({ length: 40 }, (_, i) => proposal(i, ...Array.from({ length: 9 }, () => said('tea')))),
  );
  const news = told.news();
  expect(news.at(-1)?.sequence).toBe(39);
  expect(news.length).toBeLessThan(40);
  for (const { entries } of news) expect(entries).toHaveLength(proposedToldMax);
});
