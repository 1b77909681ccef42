import { afterEach, beforeEach, expect, it, vi } from 'vitest';

const poll = { serial: 1, counts: { first: [2], last: [3] }, correctChoice: 0 };
const wording = { question: 'Which?', choices: ['pizza'] };

/** Imports the module again, as a newly loaded page does. */
function loadPage() {
  vi.resetModules();
  return import('./poll-results.js');
}

// The first import compiles the dependencies, which should not count towards a test's timeout.
const { formatPollResults, recordPollResult } = await loadPage();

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
