import { describe, expect, test } from 'vitest';
import {
  getTabByIndex,
  tabsExcept,
  waitForAgreement,
  waitForLeader,
} from '../../../testing/simulated-room/room-helpers.js';
import { createSimulatedRoom, type SimulatedRoom } from '../../../testing/simulated-room/simulated-room.js';
import type { VirtualTab } from '../../../testing/simulated-room/virtual-tab.js';
import { getCommandWaitReason } from '../../api/majorities.js';
import { findRejoinedVoters } from '../../cluster/state/membership/voters.js';
import { findPrimaryDuringLoneViewChange } from '../../protocols/pbft/narration.js';
import { restoreRejoinedVoters } from '../../workbench/membership/actions.js';

/*
 * Tests situations in which a room gets stuck and how users recover from them, with whole
 * tabs in virtual time.
 */

const slow = 1 / 20;

/** Returns the error code with which a call rejects, or `ok` if it succeeds. */
function errorCodeOf(sim: SimulatedRoom, call: Promise<unknown>, timeoutMs?: number): Promise<unknown> {
  return sim.waitFor(
    call.then(
      () => 'ok',
      (error: unknown) => (error instanceof Error && 'code' in error ? error.code : error),
    ),
    timeoutMs,
  );
}

const idsOf = (tabs: readonly VirtualTab[]): readonly string[] => tabs.map(({ id }) => id);

describe('reconfiguration', () => {
  test('fails within seconds if the new voter disappears, even at slow speed', async () => {
    const sim = createSimulatedRoom(4, 31);
    const { host, tabs } = sim;
    const three = idsOf(tabs.slice(0, 3));
    await sim.waitFor(host.quorate.start({ protocol: 'raft', voters: three }));
    waitForLeader(sim, tabs.slice(0, 3));
    await sim.waitFor(host.quorate.speed.set(slow));
    const change = host.quorate.reconfigure(idsOf(tabs));
    sim.tab(3).kill();
    expect(await errorCodeOf(sim, change)).toBe('not-caught-up');
    sim.advanceUntil(() => host.quorate.status().learners.length === 0);
    expect(host.quorate.status().voters.toSorted()).toEqual(three.toSorted());
  });

  test('can be cancelled by requesting the current set of voters', async () => {
    const sim = createSimulatedRoom(4, 32);
    const { host, tabs } = sim;
    const three = idsOf(tabs.slice(0, 3));
    await sim.waitFor(host.quorate.start({ protocol: 'raft', voters: three }));
    waitForLeader(sim, tabs.slice(0, 3));
    await sim.waitFor(host.quorate.speed.set(slow));
    await sim.waitFor(host.quorate.faults.set([{ kind: 'cut', from: '*', to: sim.tab(3).id }]));
    const change = host.quorate.reconfigure(idsOf(tabs));
    await waitUntil(sim, () => host.quorate.status().learners.length === 1);
    expect(await errorCodeOf(sim, host.quorate.reconfigure(three))).toBe('ok');
    expect(await errorCodeOf(sim, change)).toBe('not-caught-up');
  });
});

describe('losing the majority during joint consensus', () => {
  /** Closes one of three voters, adds a fourth voter, and closes that one too during joint consensus. */
  async function startStuckReconfiguration(seed: number) {
    const sim = createSimulatedRoom(4, seed);
    const { host, tabs } = sim;
    const [, , c, d] = tabs;
    if (c === undefined || d === undefined) throw new RangeError('expected four tabs');
    await sim.waitFor(host.quorate.start({ protocol: 'raft', voters: idsOf(tabs.slice(0, 3)) }));
    waitForLeader(sim, tabs.slice(0, 3));
    await sim.waitFor(host.quorate.submit({ op: 'put', path: '/a', value: 1 }));
    await sim.waitFor(host.quorate.speed.set(slow));
    c.close();
    const change = errorCodeOf(sim, host.quorate.reconfigure(idsOf(tabs)), 600_000);
    await waitUntil(sim, () => host.quorate.status().incoming.length > 0);
    d.close();
    await sim.waitFor(host.quorate.speed.set(1));
    sim.advance(5_000);
    return { sim, host, change, c, d };
  }

  test('completes the reconfiguration as soon as one missing voter returns', async () => {
    const { sim, host, change, d } = await startStuckReconfiguration(33);
    d.open();
    expect(await change).toBe('ok');
    expect(await sim.waitFor(host.quorate.submit({ op: 'get', path: '/a' }))).toMatchObject({ value: 1 });
  });

  test('reports the lost majority, and lets the host start a new run', async () => {
    const { sim, host, c } = await startStuckReconfiguration(34);
    expect(getCommandWaitReason(host.quorate.status(), host.room.info().tabs)).toBe('no-majority');
    await sim.waitFor(host.quorate.stop());
    c.open();
    sim.advanceUntil(() => host.room.info().tabs.filter(({ presence }) => presence === 'here').length === 3);
    await sim.waitFor(host.quorate.start({ protocol: 'raft' }));
    const put = host.quorate.submit({ op: 'put', path: '/a', value: 2 });
    expect(await sim.waitFor(put)).toMatchObject({ ok: true, version: 1 });
  });
});

describe('a removed tab', () => {
  test('stays removed after a reload, and regains its vote when readmitted', async () => {
    const sim = createSimulatedRoom(3, 35);
    const { host, tabs } = sim;
    const mia = sim.tab(2);
    const { members } = host.quorate;
    await sim.waitFor(host.quorate.start({ protocol: 'raft' }));
    waitForLeader(sim, tabs);
    await sim.waitFor(members.remove(mia.id));
    sim.advanceUntil(() => mia.endReason === 'removed');
    const tryAgain = (): void => {
      if (mia.isOpen) mia.close();
      mia.open();
    };
    tryAgain();
    sim.advanceUntil(() => mia.endReason === 'removed');
    expect(host.room.info().removed).toEqual([{ id: mia.id, name: mia.name }]);
    await sim.waitFor(members.readmit(mia.id));
    expect(host.room.info().removed).toEqual([]);
    tryAgain();
    sim.advanceUntil(() => mia.room.document !== null);
    waitForAgreement(sim, tabs);
    sim.advance(10_000);
    expect(mia.endReason).toBeNull();
    expect(await sim.waitFor(mia.quorate.submit({ op: 'put', path: '/a', value: 1 }))).toMatchObject({
      ok: true,
    });
    expect(await errorCodeOf(sim, members.readmit(mia.id))).toBe('unknown-node');
  });
});

describe('a PBFT replica that was partitioned for a few seconds', () => {
  test('keeps executing while it waits alone for a view change, and rejoins the others in the next view', async () => {
    const sim = createSimulatedRoom(4, 36);
    const { host, tabs } = sim;
    await sim.waitFor(host.quorate.start({ protocol: 'pbft' }));
    const primary = waitForLeader(sim, tabs);
    const away = getTabByIndex(tabsExcept(tabs, primary), 0);
    const put = (tab: VirtualTab, value: number): Promise<unknown> =>
      sim.waitFor(tab.quorate.submit({ op: 'put', path: '/a', value }));
    const left = (): string | null => {
      const { voters, nodes } = host.quorate.status();
      return findPrimaryDuringLoneViewChange(voters, nodes, away.id);
    };
    await put(away, 1);
    expect(left()).toBeNull();
    await sim.waitFor(
      host.quorate.faults.set([
        { kind: 'cut', from: away.id, to: '*' },
        { kind: 'cut', from: '*', to: away.id },
      ]),
    );
    const pending = away.quorate.submit({ op: 'put', path: '/a', value: 2 });
    sim.advance(5_000);
    await sim.waitFor(host.quorate.clearFaults());
    await sim.waitFor(pending);
    sim.advanceUntil(() => left() === primary.id);
    for (let value = 10; value < 15; value++) await put(primary, value);
    // The first call starts decoding the trace, which takes several turns.
    away.quorate.trace();
    sim.advance(2_000);
    const { appliedIndex, digest } = primary.quorate.status();
    expect(away.quorate.status()).toMatchObject({ role: 'view-change', appliedIndex, digest });
    const ownSlots = away.quorate
      .trace()
      .flatMap((event) =>
        event.type === 'state' && event.node === away.id ? (event.observation.slots ?? []) : [],
      )
      .at(-1);
    expect(ownSlots?.shown.at(-1)).toMatchObject({ phase: 'executed', epoch: 0, isLearned: true });
    for (const { quorate } of [host, away])
      expect(quorate.safety()?.invariants.filter(({ verdict }) => verdict === 'violated')).toEqual([]);
    await sim.waitFor(host.quorate.crash(primary.id));
    const others = tabsExcept(tabs, primary);
    await put(getTabByIndex(others, 1), 3);
    waitForLeader(sim, others);
    // The host learns of the new view from summaries, which arrive a little later.
    sim.advanceUntil(() => left() === null);
    waitForAgreement(sim, others);
  });
});

test('the host restores the vote of a tab that lost its browser storage and rejoined as a new node', async () => {
  const sim = createSimulatedRoom(3, 37);
  const { host, tabs } = sim;
  await sim.waitFor(host.quorate.start({ protocol: 'raft' }));
  waitForLeader(sim, tabs);
  await sim.waitFor(host.quorate.submit({ op: 'put', path: '/a', value: 1 }));
  const back = sim.tab(2);
  back.close();
  back.clearStorage();
  back.open();
  const found = (): number => findRejoinedVoters(host.room.info().tabs, host.quorate.status().voters).size;
  sim.advanceUntil(() => found() === 1);
  await sim.waitFor(restoreRejoinedVoters(host.quorate, undefined));
  sim.advanceUntil(() => tabs.every(({ id }) => host.quorate.status().voters.includes(id)));
  expect(found()).toBe(0);
  expect(await sim.waitFor(host.quorate.submit({ op: 'get', path: '/a' }))).toMatchObject({ value: 1 });
});

/** Advances virtual time, letting pending `window.quorate` calls progress, until the condition is true. */
async function waitUntil(sim: SimulatedRoom, condition: () => boolean): Promise<void> {
  for (let turn = 0; !condition(); turn += 1) {
    if (turn > 6_000) throw new Error('the condition was not met within a minute');
    sim.advance(10);
    await sim.waitFor(Promise.resolve());
  }
}
