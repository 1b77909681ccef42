import { deflate, encodeValue } from '@quorate/shared/wire';
import { expect, test } from 'vitest';
import { formatQuizQuery, parsePlaygroundRoute, parseQuizRoute } from '../../activities/routes.js';
import { encodeSavedRun } from '../../cluster/simulated/saved-run.js';
import { hasRunSavedFromClass, isIncompatibleLink, parsePlaygroundHash } from './playground-url.js';
import { addVersionParam, findMismatchedVersionParam } from './url-version.js';

const setup = { run: 'run', protocol: 'raft', options: {}, voters: ['ada'], speed: 1 };
const branch = { actions: [{ atMs: 5, action: { type: 'crash', node: 'ada' } }], nowMs: 900 } as const;
const encoded = encodeSavedRun({ setup, branch });

test('parses playground URLs and drops invalid values', () => {
  for (const search of ['', '?', '?challenge', '?challenge=constructor', '?lesson=unknown'])
    expect(parsePlaygroundRoute(search), search).toBeNull();
  expect(parsePlaygroundRoute('?tabs=12')).toEqual({ tabs: 12 });
  expect(parsePlaygroundRoute('?tabs=1e9')).toEqual({ tabs: 5 });
});

test('parses the name, seed and previous answers in a quiz URL', () => {
  expect(parseQuizRoute('?quiz=paxos&seed=12')).toEqual({ quiz: 'paxos', seed: 12, answers: [] });
  const run = { quiz: 'paxos', seed: 3, answers: ['no', 'tea', 'yes'] } as const;
  expect(parseQuizRoute(addVersionParam(formatQuizQuery(run)))).toEqual(run);
  for (const answers of ['no..yes', '<b>', 'no.'.repeat(10).concat('no')])
    expect(parseQuizRoute(`?quiz=raft&answers=${answers}`)?.answers).toEqual([]);
  expect(parseQuizRoute('?seed=12')).toBeNull();
  for (const seed of ['', '-1', '1.5', '1e99', 'x'])
    expect(parseQuizRoute(`?quiz=constructor&seed=${seed}`)).toEqual({
      quiz: 'raft',
      seed: 1,
      answers: [],
    });
});

test('detects a URL that was created by a different version of the app', () => {
  expect(findMismatchedVersionParam(addVersionParam('?tabs=3'))).toBeNull();
  expect(findMismatchedVersionParam('?tabs=3')).toBeNull();
  expect(findMismatchedVersionParam('?tabs=3&v=0.0.9')).toBe('0.0.9');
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

test('distinguishes a run in an unsupported format from a valid or truncated one', () => {
  for (const value of [{ nowMs: 900 }, { format: 2, nowMs: 900, actions: [] }, { format: 4, nowMs: 900 }])
    for (const past of ['', '1.5@', '2:1.5@']) {
      const hash = `#~${past}${Buffer.from(deflate(encodeValue(value))).toString('base64url')}`;
      expect(isIncompatibleLink('?tabs=5', hash)).toBe(true);
      expect(parsePlaygroundHash(hash)).toBe('damaged');
    }
  for (const text of [encoded, encoded.slice(0, -4)])
    expect(isIncompatibleLink('?tabs=5', `#~${text}`)).toBe(false);
});

test('recognises a link with a run that was saved from a class', () => {
  for (const hash of ['#~~abc', `#cluster~${encoded}~abc`]) expect(hasRunSavedFromClass(hash)).toBe(true);
  for (const hash of ['', '#cluster', `#~${encoded}`, `#~1.5@${encoded}`])
    expect(hasRunSavedFromClass(hash)).toBe(false);
});

test('distinguishes a truncated run from a URL without one', () => {
  expect(parsePlaygroundHash(`#cluster~1.5@${encoded}`)).toMatchObject({
    setup,
    tree: { shown: { branch } },
    past: 1.5,
  });
  for (let length = 1; length < encoded.length; length += 1)
    expect(parsePlaygroundHash(`#~${encoded.slice(0, length)}`)).toBe('damaged');
  for (const hash of ['', '#cluster']) expect(parsePlaygroundHash(hash)).toBeNull();
});

test('takes the other branches from the history state only if it belongs to the run in the URL', () => {
  const stored = (id: number) => ({ id, from: null, inheritedCount: 0, leftOut: null, branch });
  const state = { encoded, shown: stored(2), others: [stored(1)] };
  expect(parsePlaygroundHash(`#~${encoded}`, state)).toMatchObject({ tree: { others: [{ id: 1 }] } });
  for (const other of [{ ...state, encoded: 'abc' }, { ...state, others: [{}] }, 'abc'])
    expect(parsePlaygroundHash(`#~${encoded}`, other)).toMatchObject({ tree: { others: [] } });
});
