import { expect, test } from 'vitest';
import { createFakeKeyPair, createNodeAdmission } from '../../testing/node/virtual-ports.js';
import { NodeSettings } from './node-settings.js';
import type { RunConfig, ToWorkerMessage } from './worker/messages.js';

const config: RunConfig = {
  run: 'a',
  protocol: 'raft',
  voters: ['n1'],
  options: {},
  instances: ['client'],
  faults: [],
  breakpoints: [],
};
const spec = { strategies: ['silent'], plan: 1, colluders: [] } as const;
const admission = createNodeAdmission(createFakeKeyPair('n1'));

/** Creates settings. `take` returns the messages that were posted since its last call. */
function createSettings() {
  const posted: ToWorkerMessage[] = [];
  const settings = new NodeSettings((message) => posted.push(message));
  return { settings, take: () => posted.splice(0) };
}

test('replays every setting to a new worker, with the runs last', () => {
  const { settings, take } = createSettings();
  settings.setSpeed(0.5, true);
  settings.setTraceLive(true);
  settings.setAdministrators(['n1']);
  settings.setMembership('a', { servers: ['n1'], retired: [], removed: [], participants: null });
  settings.setAdmission(admission);
  settings.setPeerUp('n2', true);
  settings.endRun('b');
  settings.setByzantine('a', spec);
  settings.joinRun(config);
  const posted = take();
  expect(posted).toHaveLength(9);
  settings.replay();
  expect(take()).toEqual(posted);
});

test('does not replay a link that went down or a run that the node has left', () => {
  const { settings, take } = createSettings();
  settings.replay();
  const defaults = take();
  for (const isUp of [true, false]) settings.setPeerUp('n2', isUp);
  settings.joinRun(config);
  settings.leaveRunsExcept(null);
  take();
  settings.replay();
  expect(take()).toEqual(defaults);
});

test('does not post a setting that has not changed', () => {
  const { settings, take } = createSettings();
  const configure = (): readonly ToWorkerMessage[] => {
    settings.setSpeed(0.5, false);
    settings.setTraceLive(true);
    settings.setAdministrators(null);
    settings.setAdmission(admission);
    settings.endRun('b');
    return take();
  };
  expect(configure()).toHaveLength(5);
  expect(configure()).toEqual([]);
});

test('pausing keeps the speed', () => {
  const { settings, take } = createSettings();
  settings.setSpeed(0.5, false);
  settings.pause();
  expect(take().at(-1)).toEqual({ type: 'speed', speed: 0.5, paused: true });
});

test('updates the processes, faults and breakpoints of a joined run without restarting it', () => {
  const { settings, take } = createSettings();
  const join = (changes: Partial<RunConfig>): readonly ToWorkerMessage[] => {
    settings.joinRun({ ...config, ...changes });
    return take();
  };
  const faults = { type: 'faults', run: 'a', faults: [] };
  const instances = ['client', 'server'];
  const breakpoints = [{ id: 'b', breakpoint: { action: 'pause', on: { event: 'vote' } } }] as const;
  join({});
  expect(join({})).toEqual([faults]);
  expect(join({ breakpoints })).toEqual([faults, { type: 'breakpoints', run: 'a', breakpoints }]);
  expect(join({})).toEqual([faults, { type: 'breakpoints', run: 'a', breakpoints: [] }]);
  expect(join({ instances })).toEqual([{ type: 'extend', run: 'a', instances }, faults]);
});

test('stops every run except the given one', () => {
  const { settings, take } = createSettings();
  for (const run of ['a', 'b']) settings.joinRun({ ...config, run });
  take();
  settings.leaveRunsExcept('b');
  expect(take()).toEqual([{ type: 'stop', run: 'a' }]);
});
