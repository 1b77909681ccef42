import { expect, test } from 'vitest';
import { createSimulatedRoom } from '../../../../testing/simulated-room/simulated-room.js';
import type { VirtualTab } from '../../../../testing/simulated-room/virtual-tab.js';
import { findRejoinedVoters } from '../../../cluster/state/membership/voters.js';
import { getNextNumberedName } from '../../../node/identity/claim.js';
import { abbreviateNames } from '../../../ui/abbreviate.js';
import { checkDisplayName } from '../../index.js';
import { assignUniqueNames } from './names.js';

const unique = (...names: string[]): string[] => [
  ...assignUniqueNames(names.map((name, i) => ({ id: `n${i}`, name }))).values(),
];
const namesAt = ({ quorate }: VirtualTab) => new Map(quorate.room().tabs.map(({ id, name }) => [id, name]));

test.each(['\u200B', '\u3164', '\u2800\u2800', '\u200D \uFE0F', '\u0301', '\u00AD', '\uFFA0', '\u{E0041}'])(
  'rejects the invisible name %j',
  (name) => expect(() => checkDisplayName(name)).toThrow('no visible characters'),
);

test.each(['민지', 'Tomás', '❤️', '👩‍💻', 'محمد', 'हिन्दी'])('accepts the name %s unchanged', (name) =>
  expect(checkDisplayName(name)).toBe(name),
);

test('appends numbers to names that look the same', () => {
  expect(unique('Ada', 'Ada', 'ADA', 'A\u200Bda', 'Ada (2)', 'Ａｄａ', 'Jun')).toEqual([
    'Ada',
    'Ada (2)',
    'ADA (3)',
    'A\u200Bda (4)',
    'Ada (2) (2)',
    'Ａｄａ (5)',
    'Jun',
  ]);
});

test.each([
  ['Ada', '\u0410d\u0430'],
  ['Tom', '\u03A4\u03BFm'],
  ['Zoë', 'Zo\u0451'],
])('appends a number to an imitation of %s in Cyrillic or Greek letters', (name, imitation) => {
  expect(unique(name, imitation, 'Ада')).toEqual([name, `${imitation} (2)`, 'Ада']);
});

test('shortening a duplicate name preserves the number that was appended to it', () => {
  const long = 'x'.repeat(32);
  expect(unique(long, long).map(checkDisplayName)).toEqual([long, `${'x'.repeat(28)} (2)`]);
  expect(abbreviateNames(unique('Maximilian Alexandrov', 'Maximilian Alexandrov'))).toEqual([
    'Maximilian',
    'Maximilian (2)',
  ]);
});

test('every tab shows the same unique names, and the host keeps its own', () => {
  const sim = createSimulatedRoom(3, 1, { names: ['Kim', 'kim', 'KIM'] });
  sim.advance(2_000);
  const names = namesAt(sim.host);
  expect(names.get(sim.host.id)).toBe('Kim');
  expect([...names.values()].map((name) => name.toLowerCase()).sort()).toEqual(['kim', 'kim (2)', 'kim (3)']);
  for (const tab of sim.tabs) expect(namesAt(tab)).toEqual(names);
});

test('a name that the host assigned takes precedence over join order', async () => {
  const sim = createSimulatedRoom(3, 1, { names: ['Kim', 'Ada', 'Jun'] });
  const [early, late] = sim.host.quorate.room().tabs.filter(({ host }) => !host);
  if (early === undefined || late === undefined) throw new Error('expected two students');
  sim.host.room.change({ kind: 'rename', node: late.id, name: early.name }, (error) =>
    expect(error).toBeNull(),
  );
  sim.advance(500);
  expect(namesAt(sim.host).get(late.id)).toBe(early.name);
  expect(namesAt(sim.host).get(early.id)).toBe(`${early.name} (2)`);
});

test('a tab that leaves the room frees its name', () => {
  const sim = createSimulatedRoom(3, 1, { names: ['Kim', 'Ada', 'ADA'] });
  const [first, second] = sim.host.quorate.room().tabs.filter(({ host }) => !host);
  sim.tabs.find(({ id }) => id === first?.id)?.room.leave();
  sim.advance(500);
  expect(namesAt(sim.host).get(second?.id ?? '')).toBe(second?.chosenName);
});

test('refuses to rename a tab to a name that is in use', async () => {
  const sim = createSimulatedRoom(3, 1, { names: ['Kim', 'Ada', 'Jun'] });
  const rename = (name: string) => sim.waitFor(sim.host.quorate.members.rename(sim.tab(2).id, name));
  await expect(rename('ada')).rejects.toMatchObject({ code: 'name-taken' });
  await rename('JUN');
  expect(namesAt(sim.host).get(sim.tab(2).id)).toBe('JUN');
});

test('a voter that rejoins as a new node is recognised by its name, despite the appended number', () => {
  const [self] = createSimulatedRoom(1, 1).host.quorate.room().tabs;
  if (self === undefined) throw new Error('the room is empty');
  const old = { ...self, id: 'old', name: 'Ada', presence: 'crashed' } as const;
  const back = { ...self, id: 'new', name: 'Ada (2)', chosenName: 'Ada' };
  expect(findRejoinedVoters([old, back], ['old']).get('old')).toBe(back);
});

test('drops a whole flag to make room for the number of a repeated name', () => {
  const name = `a${'🇰🇷'.repeat(15)}`;
  expect(unique(name, name)[1]).toBe(`a${'🇰🇷'.repeat(13)} (2)`);
  expect(getNextNumberedName(name)).toBe(`a${'🇰🇷'.repeat(14)} 2`);
});
