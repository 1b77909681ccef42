import { expect, test } from 'vitest';
import { listMethods } from '../../../testing/lesson-fuzzer/unruly-room.js';
import { raftActivity, startGroups } from '../../../testing/simulated-room/groups.js';
import { createSimulatedRoom } from '../../../testing/simulated-room/simulated-room.js';
import { initialProgress } from '../../api/labs.js';
import type { GroupActivity, QuorateApi } from '../../api/types.js';
import { createConsoleApi } from './console.js';

async function startGroup(activity: GroupActivity = { kind: 'lab', id: 'crash-raft' }) {
  const sim = createSimulatedRoom(4, 1, { isFast: true });
  await startGroups(sim, 3, activity);
  return { sim, ada: sim.tab(1), eve: createConsoleApi(sim.tab(2).quorate) };
}

/** Returns a value and all objects that are nested in it. */
function listObjects(value: unknown): readonly object[] {
  return typeof value === 'object' && value !== null
    ? [value, ...Object.values(value).flatMap(listObjects)]
    : [];
}

test.each<[string, (api: QuorateApi) => Promise<void>]>([
  ['finish a lab', (api) => api.groups.setLab({ ...initialProgress, revision: 2, phase: 'finished' })],
  ['delete verdicts', (api) => api.groups.setLab({ ...initialProgress, revision: 2 })],
  ['release a held phase', (api) => api.breakpoints.remove(api.breakpoints.list()[0]?.id ?? '')],
])('a member cannot %s by changing the result of room()', async (_, prank) => {
  const { sim, ada, eve } = await startGroup();
  await sim.waitFor(ada.quorate.start({ protocol: 'raft', voters: sim.tabs.slice(1).map(({ id }) => id) }));
  await sim.waitFor(ada.quorate.breakpoints.add({ action: 'hold', on: { event: 'send' } }));
  await sim.waitFor(ada.quorate.groups.setLab({ ...initialProgress, revision: 1, verdicts: ['committed'] }));
  sim.advance(1_000);
  Object.assign(eve.room().groupWork?.assignment?.activity ?? {}, { kind: 'protocol' });
  await expect(sim.waitFor(prank(eve))).rejects.toMatchObject({ code: 'not-allowed' });
});

test('no query returns an object that the page keeps', async () => {
  const { sim, eve } = await startGroup(raftActivity);
  eve.trace();
  await sim.waitFor(eve.broadcast('pizza'));
  const queries = listMethods(eve).filter(({ name }) =>
    /^(room|status|safety|trace|evidence|history|(groups|breakpoints)\.list)$/.test(name),
  );
  const sharing = queries.filter(({ call }) => {
    const first = new Set(listObjects(call()));
    return listObjects(call()).some((object) => first.has(object));
  });
  expect(sharing.map(({ name }) => name)).toEqual([]);
});

test('only its author can read a prediction, and only a teacher the tally', async () => {
  const { sim, ada, eve } = await startGroup();
  await sim.waitFor(ada.quorate.groups.answer('predict/1', 'itself'));
  const watcher = createConsoleApi(sim.openWatcher().quorate);
  const teacher = createConsoleApi(sim.host.quorate);
  sim.advance(5_000);
  for (const api of [watcher, teacher]) api.groups.show(1);
  sim.advance(5_000);
  for (const api of [watcher, teacher, eve]) expect(api.room().group?.answers).toEqual([]);
  expect(createConsoleApi(ada.quorate).room().group?.answers).toMatchObject([{ choice: 'itself' }]);
  expect(watcher.groups.list()[0]?.report?.answers).toEqual([]);
  expect(teacher.groups.list()[0]?.report?.answers).toMatchObject([{ choices: ['itself'], respondents: [] }]);
});
