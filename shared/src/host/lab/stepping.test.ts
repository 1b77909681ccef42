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

/** The ids of the messages that wait at the second node, in the order in which they came. */
function waiting(lab: Lab): string[] {
  lab.run(20);
  return lab
    .node(2)
    .traced('arrived')
    .map(({ message }) => message);
}

describe('a step of a paused lab', () => {
  it('delivers the one message that was chosen, and nothing else happens', () => {
    const lab = paused();
    lab.node(2).hear('n1', { type: 'say', text: 'a' });
    lab.node(2).hear('n3', { type: 'say', text: 'b' });
    const [, second] = waiting(lab);
    expect(lab.node(2).host.step(labRun, { kind: 'deliver', message: second ?? '' })).toBeNull();
    lab.run(1_000);
    expect(lab.node(2).texts()).toEqual(['b']);
  });

  it('loses the one message that was chosen, and says so', () => {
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

  it('never lets a message overtake another of its sender', () => {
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

  it('fires the timer that was chosen, and only once', () => {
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

  it('is refused while the lab runs, and for a run that there is not', () => {
    const lab = new Lab({ nodes: 1 }).start();
    lab.node(1).do([{ type: 'setTimer', timer: 't', afterMs: 5_000 }]);
    expect(lab.node(1).host.step(labRun, fire('t'))).toBe('not-paused');
    lab.node(1).host.setPace(1, true);
    expect(lab.node(1).host.step('another', fire('t'))).toBe('nothing-waits');
    expect(lab.node(1).seen('timeout')).toEqual([]);
  });

  it('loses nothing: what was not stepped comes when the lab goes on, in its order', () => {
    const lab = paused();
    for (const text of ['a', 'b', 'c']) lab.node(2).hear('n1', { type: 'say', text });
    const [first] = waiting(lab);
    lab.node(2).host.step(labRun, { kind: 'deliver', message: first ?? '' });
    for (const node of lab.nodes) node.host.setPace(1, false);
    lab.run(100);
    expect(lab.node(2).texts()).toEqual(['a', 'b', 'c']);
  });
});

describe('a pause at a milestone', () => {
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

  it('comes when a node knows what is chosen, not with what it knew before', () => {
    const watch = watching('commit', observation({}), 'decision');
    expect(watch.isReached(observation({ reign: 2, votes: { a: 'yes' } }))).toBe(false);
    expect(watch.isReached(observation({ commitIndex: 4 }))).toBe(true);
  });

  it('comes with each vote, the refused ones too, not with those that were given before', () => {
    const now = observation({ votes: { a: 'yes' } });
    const watch = watching('vote', now);
    expect(watch.isReached(now)).toBe(false);
    expect(watch.isReached(observation({ commitIndex: 9, leader: 'b' }))).toBe(false);
    expect(watch.isReached(observation({ votes: { a: 'yes', b: 'no' } }))).toBe(true);
    expect(watch.isReached(observation({ reign: 2, votes: { a: 'yes' } }))).toBe(true);
  });

  it('comes with the last vote that it takes, which nobody sees: the node leads, or what it proposed is decided', () => {
    const asking = observation({ votes: { a: 'yes' } });
    for (const after of [observation({ leader: 'a' }), observation({ commitIndex: 4 })]) {
      const watch = watching('vote', asking);
      expect(watch.isReached(after)).toBe(true);
      expect(watch.isReached(after)).toBe(false);
    }
  });

  it('comes when a node asks to lead, not when it only asks whether it would get votes', () => {
    const watch = watching('stand', observation({ votes: { b: 'yes' } }));
    expect(watch.isReached(observation({ reign: 2, role: 'pre-candidate', votes: {} }))).toBe(false);
    expect(watch.isReached(observation({ reign: 2, role: 'candidate', votes: {} }))).toBe(true);
    expect(watch.isReached(observation({ reign: 2, role: 'candidate', votes: { b: 'yes' } }))).toBe(false);
    expect(watch.isReached(observation({ reign: 3, role: 'candidate', votes: {} }))).toBe(true);
  });

  it('comes when this node leads a new reign, which has begun', () => {
    const watch = watching('lead', observation({ leader: 'b' }));
    expect(watch.isReached(observation({ leader: 'a', reign: 2, votesNeeded: 3 }))).toBe(false);
    expect(watch.isReached(observation({ leader: 'a', reign: 2 }))).toBe(true);
    expect(watch.isReached(observation({ leader: 'a', reign: 2, commitIndex: 9 }))).toBe(false);
  });

  it('does not come where a vote is merely told in another order, or a round ends without a decision', () => {
    const asking = observation({ votes: { a: 'yes', b: 'no' } });
    const watch = watching('vote', asking);
    expect(watch.isReached(observation({ votes: { b: 'no', a: 'yes' }, leader: 'a' }))).toBe(false);
    expect(watch.isReached(observation({ votes: {} }))).toBe(false);
    expect(watching('vote', asking).isReached(observation({ votes: { a: 'yes', b: 'yes' } }))).toBe(true);
  });

  // No toy leads, and none has words.
  const choosing = { protocol: { ...toyProtocol, kind: 'decision' } } as const;

  it('stops the node in the very step of its server', () => {
    const lab = new Lab({ nodes: 1 }).start(choosing);
    const { host } = lab.node(1);
    host.pauseAt(labRun, { milestone: 'commit', committed: 0 }, () => undefined);
    lab.node(1).do([{ type: 'commit', entries: [{ index: 1, reign: 1, command: null }] }]);
    expect(host.paused).toBe(true);
  });

  it('stops the node where it happened, at once and once', () => {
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

  it('can be called off', () => {
    const lab = new Lab({ nodes: 1 }).start(choosing);
    const { host } = lab.node(1);
    host.pauseAt(labRun, { milestone: 'commit', committed: 0 }, () => undefined);
    host.pauseAt(labRun, null, () => undefined);
    host.request(labRun, 'propose', encodeOperation({ op: 'put', path: '/a', value: 1 }), () => undefined);
    expect(host.paused).toBe(false);
  });
});
