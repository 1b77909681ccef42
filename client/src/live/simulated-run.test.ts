import { runSeed, seedOptions, seedQuery } from '@quorate/shared/sim';
import { describe, expect, it } from 'vitest';
import type { RecordedRun } from '../recordings/index.js';
import { RecordedQuorate } from '../room/index.js';
import { finishedRunOf } from '../views/recorded/finished-run.js';
import { playScenario, playSeed } from './simulated-run.js';

const task = {
  protocol: 'raft',
  nodes: 3,
  steps: 600,
  until: 60_000,
  faults: new Set(['crashes'] as const),
  liars: 'drawn' as const,
  actions: null,
  images: false,
};

function told(recorded: RecordedRun) {
  const events = recorded.heard.flatMap((each) => ('seq' in each ? [each] : []));
  const quorate = new RecordedQuorate({ ...recorded, id: recorded.run, salvaged: null, events });
  return { quorate, finished: finishedRunOf(recorded) };
}

describe('a seed that the simulator was told', () => {
  const report = runSeed(seedOptions(task, 4));

  it('comes to the same here', () => {
    const { isOther, recorded } = playSeed(new URLSearchParams(seedQuery(task, report)));
    expect(isOther).toBe(false);
    expect(recorded.heard.length).toBeGreaterThan(1_000);
    expect(told(recorded).finished.view.nodes.size).toBe(3);
  });

  it('is noticed to be another run where the code is another', () => {
    const query = seedQuery(task, { ...report, hash: '0123456789abcdef' });
    expect(playSeed(new URLSearchParams(query)).isOther).toBe(true);
  });
});

describe('a scenario', () => {
  it('shows who has crashed, though they could not tell it, and who is back', async () => {
    const recorded = await playScenario(`cluster 3 raft
run until leader
crash leader
run 2s
restart down
run 1s`);
    const { finished } = told(recorded);
    expect(recorded.broken).toBeNull();
    expect(finished.view.story.moments.map(({ kind }) => kind)).toEqual([
      'leads',
      'crashed',
      'leads',
      'back',
    ]);
    const up = (localMs: number): number =>
      [...finished.of.viewAt(finished.view.clock, localMs).nodes.values()].filter(
        ({ lab }) => lab === 'running',
      ).length;
    expect([up(1_500), up(3_000)]).toEqual([2, 3]);
  });

  it('says what was expected and did not come', async () => {
    const recorded = await playScenario('cluster 3 raft\nrun until leader\nexpect /lunch = "pizza" at all');
    expect(recorded.broken?.rule).toBeNull();
    expect(recorded.broken?.sentence).toBe('expect /lunch = "pizza" at all');
    expect(recorded.broken?.why).toContain('but');
  });

  it('of a cluster that there can’t be is refused with the reason', async () => {
    await expect(playScenario('cluster 3 viewstamped\nrun 1s')).rejects.toThrow('no protocol viewstamped');
  });

  it('that nobody can read is refused with its line', async () => {
    await expect(playScenario('cluster 3 raft\nexplode')).rejects.toThrow('line 2');
  });
});

it('tells the rules that its reports break', async () => {
  const { quorate } = told(await playScenario('cluster 3 raft\nrun until leader'));
  expect(quorate.safety()?.rules.every(({ verdict }) => verdict !== 'broken')).toBe(true);
  expect(quorate.status()).toMatchObject({ protocol: 'raft', voters: ['n1', 'n2', 'n3'], reign: 1 });
});
