import { deflate, encodeValue } from '@quorate/shared/wire';
import { expect, test } from 'vitest';
import { encodeActionLog } from '../../cluster/action-log/action-log.js';
import { formatQuizQuery, parsePlaygroundRoute, parseQuizRoute } from '../../lessons/routes.js';
import {
  findRemovedFeatureUsedByLink,
  initialPlaygroundState,
  isIncompatibleLink,
  parsePlaygroundHash,
} from './playground-url.js';
import { addVersionParam, findMismatchedVersionParam } from './url-version.js';

test('parses challenge and playground URLs and drops invalid values', () => {
  const first = { challenge: 'partialBroadcast', name: '', moves: [], attempts: 1 };
  expect(parsePlaygroundRoute('')).toEqual(first);
  expect(parsePlaygroundRoute('?challenge=constructor&moves=__proto__.0&attempts=-3')).toEqual({
    ...first,
    moves: [0],
  });
  expect(parsePlaygroundRoute('?challenge=lostEntry&name=%20Zoe%20|&moves=0.3.4.11..2&attempts=2')).toEqual({
    ...first,
    challenge: 'lostEntry',
    name: 'Zoe',
    moves: [0, 3, 2],
    attempts: 2,
  });
  expect(parsePlaygroundRoute(`?challenge=lostEntry&moves=${'0.'.repeat(1_000)}`)).toMatchObject({
    moves: { length: 50 },
  });
  expect(parsePlaygroundRoute('?tabs=12')).toEqual({ tabs: 12 });
  expect(parsePlaygroundRoute('?tabs=1e9')).toEqual({ tabs: 5 });
});

test('parses the protocol, seed and previous answers in a quiz URL', () => {
  expect(parseQuizRoute('?quiz=paxos&seed=12')).toEqual({ protocol: 'paxos', seed: 12, answers: [] });
  const run = { protocol: 'paxos', seed: 3, answers: ['no', 'tea', 'yes'] } as const;
  expect(parseQuizRoute(addVersionParam(formatQuizQuery(run)))).toEqual(run);
  for (const answers of ['no..yes', '<b>', 'no.'.repeat(8).concat('no')])
    expect(parseQuizRoute(`?quiz=raft&answers=${answers}`)?.answers).toEqual([]);
  expect(parseQuizRoute('?seed=12')).toBeNull();
  for (const seed of ['', '-1', '1.5', '1e99', 'x'])
    expect(parseQuizRoute(`?quiz=constructor&seed=${seed}`)).toEqual({
      protocol: 'raft',
      seed: 1,
      answers: [],
    });
});

test('detects a URL that was created by a different version of the app', () => {
  expect(findMismatchedVersionParam(addVersionParam('?challenge=lostEntry&moves=0'))).toBeNull();
  expect(findMismatchedVersionParam('?challenge=lostEntry')).toBeNull();
  expect(findMismatchedVersionParam('?challenge=lostEntry&v=0.0.9')).toBe('0.0.9');
});

test('recognises a link in an older format by its query parameters', () => {
  for (const search of [
    '?exercise=lostWord&moves=0',
    '?free=5',
    '?node=raft&seed=3',
    '?answers',
    '?recorded',
  ])
    expect(isIncompatibleLink(search, ''), search).toBe(true);
  for (const search of ['', '?challenge=lostEntry', '?tabs=5', '?quiz=raft&answers=no', '?grade', '?nodes=4'])
    expect(isIncompatibleLink(search, ''), search).toBe(false);
});

test('distinguishes an action log encoded in an unsupported format from a valid or truncated action log', () => {
  for (const value of [{ nowMs: 900 }, { format: 3, nowMs: 900, actions: [] }]) {
    const hash = `#~1.5@${Buffer.from(deflate(encodeValue(value))).toString('base64url')}`;
    expect(isIncompatibleLink('?tabs=5', hash)).toBe(true);
    expect(parsePlaygroundHash(hash)).toBeNull();
  }
  const encoded = encodeActionLog({ actions: [], nowMs: 900 });
  for (const text of [encoded, encoded.slice(0, -4)])
    expect(isIncompatibleLink('?tabs=5', `#~${text}`)).toBe(false);
});

test('recognises links that were made with a removed feature', () => {
  const log = { actions: [], nowMs: 900 };
  const encoded = encodeActionLog(log);
  expect(findRemovedFeatureUsedByLink('#~~abc')).toBe('savedRun');
  expect(findRemovedFeatureUsedByLink(`#cluster~${encoded}~abc`)).toBe('savedRun');
  expect(findRemovedFeatureUsedByLink(`#cluster~2:1.5@${encoded}`)).toBe('earlierRun');
  expect(parsePlaygroundHash(`#cluster~2:1.5@${encoded}`)).toEqual({ log, past: null });
  for (const hash of ['', '#cluster', `#~${encoded}`, `#~1.5@${encoded}`, `#~0:1.5@${encoded}`])
    expect(findRemovedFeatureUsedByLink(hash)).toBeNull();
});

test('distinguishes a truncated action log from a URL without one', () => {
  const log = { actions: [{ atMs: 5, action: 'start', args: [{ protocol: 'raft' }] }], nowMs: 900 };
  const encoded = encodeActionLog(log);
  expect(parsePlaygroundHash(`#cluster~1.5@${encoded}`)).toEqual({ log, past: 1.5 });
  for (let length = 1; length < encoded.length; length += 1)
    expect(parsePlaygroundHash(`#~${encoded.slice(0, length)}`)).toBeNull();
  for (const hash of ['', '#cluster']) expect(parsePlaygroundHash(hash)).toBe(initialPlaygroundState);
});
