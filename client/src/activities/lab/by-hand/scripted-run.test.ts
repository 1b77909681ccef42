import { serverInstanceName } from '@quorate/protocols/core';
import { expect, it } from 'vitest';
import type { Stage } from '../../stage/stage.js';
import { ScriptedRun } from './scripted-run.js';

type Step = { readonly deliver?: string; readonly lose?: string };

/** Returns a stage whose trace reports a step only when the script has nothing else to do, as on a slow link. */
function createLaggingStage(inbox: { readonly [message: string]: string }) {
  const at = { node: 'leader', instance: serverInstanceName, incarnation: 1, from: 'follower' };
  const trace = Object.entries(inbox).map(([message, kind]) => ({
    ...at,
    type: 'arrived',
    message,
    info: { kind },
  }));
  const steps: Step[] = [];
  const control = { step: async (step: Step) => steps.push(step), breakpoints: { list: () => [] } };
  const catchUp = (): void => {
    for (const { deliver, lose = '' } of steps)
      trace.push({
        ...at,
        type: deliver ? 'delivered' : 'lost',
        message: deliver ?? lose,
        info: { kind: '' },
      });
  };
  const stage = {
    cluster: { control },
    status: { traceCursor: 0 },
    observe: () => ({}),
    findIncarnation: () => 1,
    events: () => trace,
    control: (act: (given: typeof control) => unknown) => act(control),
    async until(check: () => unknown) {
      if (!check()) catchUp();
      return check();
    },
  };
  return { stage: stage as unknown as Stage, steps };
}

it('delivers two messages from one sender although the trace does not show the first delivery yet', async () => {
  const { stage, steps } = createLaggingStage({ ping: 'Ping', first: 'Ack', second: 'Ack' });
  await new ScriptedRun(stage, ['leader', 'follower']).deliver('n1', 'Ack', ['n2', 'n2']);
  expect(steps).toMatchObject([{ lose: 'ping' }, { deliver: 'first' }, { deliver: 'second' }]);
});
