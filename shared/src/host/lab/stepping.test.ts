import { describe, expect, it } from 'vitest';
import type { Observation, ProtocolKind } from '../../core/index.js';
import { Lab, labRun, toyProtocol } from '../../sim/testing/index.js';
import { encodeOperation } from '../../store/index.js';
import { type Milestone, MilestoneWatch } from './stepping.js';

const fire = (timer: string) => ({ kind: 'fire', instance: 'server', timer }) as const;

function paused(): Lab {
  const lab = new Lab({ nodes: 3 }).start();
  for (const node of lab.nodes) node.host.setPace(1, true);
  return lab;
}

/** Returns the ids of the messages waiting at the second node, in arrival order. */
function waiting(lab: Lab): string[] {
  lab.run(20);
  return lab
    .node(2)
    .traced('arrived')
    .map(({ message }) => message);
}

describe('stepping a paused cluster', () => {
  it('delivers only the chosen message', () => {
    const lab = paused();
    lab.node(2).hear('n1', { type: 'say', text: 'a' });
    lab.node(2).hear('n3', { type: 'say', text: 'b' });
    const [, second] = waiting(lab);
    expect(lab.node(2).host.step(labRun, { kind: 'deliver', message: second ?? '' })).toBeNull();
    lab.run(1_000);
    expect(lab.node(2).texts()).toEqual(['b']);
  });

  it('drops only the chosen message and traces the loss', () => {
    const lab = paused();
    lab.node(2).hear('n1', { type: 'say', text: 'a' });
    lab.node(2).hear('n3', { type: 'say', text: 'b' });
    const [message = ''] = waiting(lab);
    expect(lab.node(2).host.step(labRun, { kind: 'lose', message })).toBeNull();
    lab.node(2).host.setPace(1, false);
    lab.run(1_000);
    expect(lab.node(2).texts()).toEqual(['b']);
    expect(lab.node(2).traced('lost')).toMatchObject([{ message, from: 'n1', reason: 'drop' }]);
  });

  it('never lets a message overtake an earlier one from the same sender', () => {
    const lab = paused();
    lab.node(2).hear('n1', { type: 'say', text: 'a' });
    lab.node(2).hear('n1', { type: 'say', text: 'b' });
    const [first, second] = waiting(lab);
    const deliver = (message = '') => lab.node(2).host.step(labRun, { kind: 'deliver', message });
    expect(deliver(second)).toBe('not-first');
    expect(deliver(first)).toBeNull();
    expect(deliver(second)).toBeNull();
    expect(deliver(second)).toBe('nothing-waits');
    expect(lab.node(2).texts()).toEqual(['a', 'b']);
  });

  it('fires the chosen timer exactly once', () => {
    const lab = new Lab({ nodes: 1 }).start();
    lab.node(1).do([
      { type: 'setTimer', timer: 's', afterMs: 10 },
      { type: 'setTimer', timer: 't', afterMs: 5_000 },
    ]);
    lab.node(1).host.setPace(1, true);
    expect(lab.node(1).host.step(labRun, fire('t'))).toBeNull();
    expect(lab.node(1).host.step(labRun, fire('t'))).toBe('nothing-waits');
    lab.run(9_000);
    expect(lab.node(1).seen('timeout')).toMatchObject([{ timer: 't' }]);
  });

  it('rejects a step while running or for an unknown run', () => {
    const lab = new Lab({ nodes: 1 }).start();
    lab.node(1).do([{ type: 'setTimer', timer: 't', afterMs: 5_000 }]);
    expect(lab.node(1).host.step(labRun, fire('t'))).toBe('not-paused');
    lab.node(1).host.setPace(1, true);
    expect(lab.node(1).host.step('another', fire('t'))).toBe('nothing-waits');
    expect(lab.node(1).seen('timeout')).toEqual([]);
  });

  it('delivers the remaining messages in order on resume', () => {
    const lab = paused();
    for (const text of ['a', 'b', 'c']) lab.node(2).hear('n1', { type: 'say', text });
    const [first] = waiting(lab);
    lab.node(2).host.step(labRun, { kind: 'deliver', message: first ?? '' });
    for (const node of lab.nodes) node.host.setPace(1, false);
    lab.run(100);
    expect(lab.node(2).texts()).toEqual(['a', 'b', 'c']);
  });
});

describe('pausing at a milestone', () => {
  const observation = (change: Partial<Observation>): Observation => ({
    role: 'toy',
    leader: null,
    firstIndex: 1,
    lastIndex: 9,
    appliedIndex: 3,
    logReigns: [],
    detail: {},
    reign: 1,
    commitIndex: 3,
    ...change,
  });

  const watching = (milestone: Milestone, now: Observation, kind: ProtocolKind = 'log') =>
    new MilestoneWatch({ milestone, committed: 0 }, 'a', now, { kind });

  it('reaches commit when a node newly learns the chosen value', () => {
    const watch = watching('commit', observation({}), 'decision');
    expect(watch.isReached(observation({ reign: 2, votes: { a: 'yes' } }))).toBe(false);
    expect(watch.isReached(observation({ commitIndex: 4 }))).toBe(true);
  });

  it('reaches vote on each new vote, granted or refused', () => {
    const now = observation({ votes: { a: 'yes' } });
    const watch = watching('vote', now);
    expect(watch.isReached(now)).toBe(false);
    expect(watch.isReached(observation({ commitIndex: 9, leader: 'b' }))).toBe(false);
    expect(watch.isReached(observation({ votes: { a: 'yes', b: 'no' } }))).toBe(true);
    expect(watch.isReached(observation({ reign: 2, votes: { a: 'yes' } }))).toBe(true);
  });

  it('reaches vote on the deciding vote, when the node leads or its proposal is chosen', () => {
    const asking = observation({ votes: { a: 'yes' } });
    for (const after of [observation({ leader: 'a' }), observation({ commitIndex: 4 })]) {
      const watch = watching('vote', asking);
      expect(watch.isReached(after)).toBe(true);
      expect(watch.isReached(after)).toBe(false);
    }
  });

  it('detects a new candidacy but not a pre-vote', () => {
    const watch = watching('stand', observation({ votes: { b: 'yes' } }));
    expect(watch.isReached(observation({ reign: 2, role: 'pre-candidate', votes: {} }))).toBe(false);
    expect(watch.isReached(observation({ reign: 2, role: 'candidate', votes: {} }))).toBe(true);
    expect(watch.isReached(observation({ reign: 2, role: 'candidate', votes: { b: 'yes' } }))).toBe(false);
    expect(watch.isReached(observation({ reign: 3, role: 'candidate', votes: {} }))).toBe(true);
  });

  it('reaches lead once this node has established a new epoch', () => {
    const watch = watching('lead', observation({ leader: 'b' }));
    expect(watch.isReached(observation({ leader: 'a', reign: 2, votesNeeded: 3 }))).toBe(false);
    expect(watch.isReached(observation({ leader: 'a', reign: 2 }))).toBe(true);
    expect(watch.isReached(observation({ leader: 'a', reign: 2, commitIndex: 9 }))).toBe(false);
  });

  it('does not reach vote when votes are reordered or a round ends undecided', () => {
    const asking = observation({ votes: { a: 'yes', b: 'no' } });
    const watch = watching('vote', asking);
    expect(watch.isReached(observation({ votes: { b: 'no', a: 'yes' }, leader: 'a' }))).toBe(false);
    expect(watch.isReached(observation({ votes: {} }))).toBe(false);
    expect(watching('vote', asking).isReached(observation({ votes: { a: 'yes', b: 'yes' } }))).toBe(true);
  });

  // The toy protocol has no leaders or user commands, so treat it as a single-decree protocol.
  const choosing = { protocol: { ...toyProtocol, kind: 'decision' } } as const;

  it('pauses the node in the step that reaches the milestone', () => {
    const lab = new Lab({ nodes: 1 }).start(choosing);
    const { host } = lab.node(1);
    host.pauseAt(labRun, { milestone: 'commit', committed: 0 }, () => undefined);
    lab.node(1).do([{ type: 'commit', entries: [{ index: 1, reign: 1, command: null }] }]);
    expect(host.paused).toBe(true);
  });

  it('pauses only the node that reached the milestone, and only once', () => {
    const lab = new Lab({ nodes: 2 }).start(choosing);
    const [one, other] = lab.nodes.map(({ host }) => host);
    let reached = 0;
    for (const host of [one, other]) {
      host?.pauseAt(labRun, { milestone: 'commit', committed: 0 }, () => {
        reached += 1;
      });
    }
    lab.run(100);
    expect(one?.paused).toBe(false);
    one?.request(labRun, 'propose', encodeOperation({ op: 'put', path: '/a', value: 1 }), () => undefined);
    expect(one?.paused).toBe(true);
    expect(other?.paused).toBe(false);
    one?.setPace(1, false);
    one?.request(labRun, 'propose', encodeOperation({ op: 'put', path: '/a', value: 2 }), () => undefined);
    expect(one?.paused).toBe(false);
    expect(reached).toBe(1);
  });

  it('can be cancelled', () => {
    const lab = new Lab({ nodes: 1 }).start(choosing);
    const { host } = lab.node(1);
    host.pauseAt(labRun, { milestone: 'commit', committed: 0 }, () => undefined);
    host.pauseAt(labRun, null, () => undefined);
    host.request(labRun, 'propose', encodeOperation({ op: 'put', path: '/a', value: 1 }), () => undefined);
    expect(host.paused).toBe(false);
  });
});
