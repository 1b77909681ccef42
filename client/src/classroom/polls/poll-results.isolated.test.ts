import { afterEach, beforeEach, expect, it, vi } from 'vitest';

vi.mock('../../ui/platform/save.js');

const poll = { serial: 1, phase: 'revealed' as const, counts: { first: [2], last: [3] }, correctChoice: 0 };
const wording = { question: 'Which?', choices: ['pizza'] };

/** Imports the module again, as a newly loaded page does. */
function loadPage() {
  vi.resetModules();
  return import('./poll-results.js');
}

// The first import compiles the dependencies, which should not count towards a test's timeout.
const { areResultsStored, formatPollResults, recordPollResult } = await loadPage();

beforeEach(() => {
  const items = new Map<string, string>();
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, value: string) => items.set(key, value),
  });
});
afterEach(() => vi.unstubAllGlobals());

it('escapes formulas that follow a semicolon or a line break in a student’s command', () => {
  recordPollResult(
    'room',
    { ...poll, counts: null, correctChoice: null },
    { ...wording, choices: ['=1;=2\n=3'] },
  );
  expect(formatPollResults('room')[1]).toContain(`"'=1;'=2 =3"`);
});

it('keeps one result for each poll of a room across a reload', async () => {
  for (const code of ['room', 'room', 'other']) recordPollResult(code, poll, wording);
  const reloaded = await loadPage();
  expect(reloaded.formatPollResults('room').slice(1)).toEqual([expect.stringContaining('"pizza",true,2,3')]);
});

it('keeps an unfinished poll once it has answers, even if another tab of the browser lacks the counts', () => {
  const open = { ...poll, phase: 'open', correctChoice: null } as const;
  recordPollResult('room', open, wording);
  recordPollResult('room', { ...open, counts: null }, wording);
  recordPollResult('room', { ...open, serial: 2, counts: { first: null, last: [0] } }, wording);
  expect(formatPollResults('room').slice(1)).toEqual([expect.stringContaining('"pizza",,2,3')]);
});

it('reports a full storage, and stores the result with the next one', () => {
  vi.spyOn(localStorage, 'setItem').mockImplementationOnce(() => {
    throw new DOMException('The storage is full.', 'QuotaExceededError');
  });
  recordPollResult('room', poll, wording);
  expect(areResultsStored.value).toBe(false);
  recordPollResult('other', poll, wording);
  expect(areResultsStored.value).toBe(true);
  expect(formatPollResults(undefined).slice(1)).toHaveLength(2);
});

it('warns before it evicts unsaved results, and evicts saved ones first', async () => {
  const page = await loadPage();
  page.recordPollResult('oldest', poll, wording);
  for (let serial = 1; serial < 190; serial++) page.recordPollResult('room', { ...poll, serial }, wording);
  expect(page.isResultStorageNearlyFull()).toBe(true);
  page.downloadPollResults('room');
  expect([page.isResultStorageNearlyFull(), page.hasUnsavedResults('room')]).toEqual([false, false]);
  for (let serial = 1; serial < 20; serial++) page.recordPollResult('newest', { ...poll, serial }, wording);
  expect(page.hasUnsavedResults('oldest')).toBe(true);
  expect(page.formatPollResults(undefined).slice(1)).toHaveLength(200);
});
