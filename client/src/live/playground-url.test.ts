import { expect, test } from 'vitest';
import { encodeActionLog } from '../action-log/action-log.js';
import {
  detectRemovedFeature,
  formatQuizQuery,
  initialPlaygroundState,
  parsePlaygroundHash,
  parsePlaygroundRoute,
  parseQuizRoute,
} from './playground-url.js';
import { foreignVersionIn, withVersionParam } from './url-version.js';

test('parses challenge and playground URLs and drops invalid values', () => {
  const first = { challenge: 'halfTheClass', name: '', moves: [], tries: 1 };
  expect(parsePlaygroundRoute('')).toEqual(first);
  expect(parsePlaygroundRoute('?exercise=constructor&moves=__proto__.0&tries=-3')).toEqual({
    ...first,
    moves: [0],
  });
  expect(parsePlaygroundRoute('?exercise=lostWord&name=%20Zoe%20|&moves=0.3.4.11..2&tries=2')).toEqual({
    ...first,
    challenge: 'lostWord',
    name: 'Zoe',
    moves: [0, 3, 2],
    tries: 2,
  });
  expect(parsePlaygroundRoute(`?exercise=lostWord&moves=${'0.'.repeat(1_000)}`)).toMatchObject({
    moves: { length: 50 },
  });
  expect(parsePlaygroundRoute('?free=12')).toEqual({ tabs: 12 });
  expect(parsePlaygroundRoute('?free=1e9')).toEqual({ tabs: 5 });
});

test('parses the protocol, seed and previous answers in a quiz URL', () => {
  expect(parseQuizRoute('?node=paxos&seed=12')).toEqual({ protocol: 'paxos', seed: 12, given: [] });
  const run = { protocol: 'paxos', seed: 3, given: ['no', 'tea', 'yes'] } as const;
  expect(parseQuizRoute(withVersionParam(formatQuizQuery(run)))).toEqual(run);
  for (const given of ['no..yes', '<b>', 'no.'.repeat(8).concat('no')])
    expect(parseQuizRoute(`?node=raft&given=${given}`)?.given).toEqual([]);
  expect(parseQuizRoute('?seed=12')).toBeNull();
  for (const seed of ['', '-1', '1.5', '1e99', 'x'])
    expect(parseQuizRoute(`?node=constructor&seed=${seed}`)).toEqual({
      protocol: 'raft',
      seed: 1,
      given: [],
    });
});

test('detects a URL that was created by a different version', () => {
  expect(foreignVersionIn(withVersionParam('?exercise=lostWord&moves=0'))).toBeNull();
  expect(foreignVersionIn('?exercise=lostWord')).toBeNull();
  expect(foreignVersionIn('?exercise=lostWord&v=0.0.9')).toBe('0.0.9');
});

test('recognises links that were made with a removed feature', () => {
  const log = { actions: [], nowMs: 900 };
  const encoded = encodeActionLog(log);
  expect(detectRemovedFeature('#~~abc')).toBe('savedRun');
  expect(detectRemovedFeature(`#stage~${encoded}~abc`)).toBe('savedRun');
  expect(detectRemovedFeature(`#stage~2:1.5@${encoded}`)).toBe('earlierRun');
  expect(parsePlaygroundHash(`#stage~2:1.5@${encoded}`)).toEqual({ log, past: null });
  for (const hash of ['', '#stage', `#~${encoded}`, `#~1.5@${encoded}`, `#~0:1.5@${encoded}`])
    expect(detectRemovedFeature(hash)).toBeNull();
});

test('distinguishes a truncated action log from a URL without one', () => {
  const log = { actions: [{ atMs: 5, action: 'start', given: [{ protocol: 'raft' }] }], nowMs: 900 };
  const encoded = encodeActionLog(log);
  expect(parsePlaygroundHash(`#stage~1.5@${encoded}`)).toEqual({ log, past: 1.5 });
  for (let length = 1; length < encoded.length; length += 1)
    expect(parsePlaygroundHash(`#~${encoded.slice(0, length)}`)).toBeNull();
  for (const hash of ['', '#stage']) expect(parsePlaygroundHash(hash)).toBe(initialPlaygroundState);
});
