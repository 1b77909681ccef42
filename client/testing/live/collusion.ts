import { expect } from 'vitest';
import {
  getTabByIndex,
  tabsExcept,
  waitForAgreement,
  waitForLeader,
} from '../simulated-room/room-helpers.js';
import { createSimulatedRoom, type SimulatedRoom } from '../simulated-room/simulated-room.js';
import type { VirtualTab } from '../simulated-room/virtual-tab.js';

type Interlude = 'nothing' | 'commit' | 'view-change' | 'reload-host' | 'reload-colluders';

/** The parameters of a test in which a PBFT primary and one backup start colluding. */
export type CollusionPlan = {
  readonly seed: number;
  /** Index of the colluding backup among the three backups. */
  readonly backup: number;
  readonly first: 'primary' | 'backup';
  /** A step that the test performs before any replica colludes, such as a commit or a view change. */
  readonly before: Interlude;
  readonly between: Interlude;
  readonly after: Interlude;
  /**
   * Which of the two colluding replicas the room's host makes Byzantine. A replica that is not named here
   * makes itself Byzantine.
   */
  readonly byHost: 'neither' | 'primary' | 'backup';
  /**
   * Index of the tab that submits the first command. The following tabs submit the remaining commands
   * concurrently.
   */
  readonly submitter: number;
  readonly commands: number;
  readonly speed: number;
};

/**
 * Starts PBFT on four of five tabs. The host is a replica under odd seeds, and only a client under even
 * seeds.
 */
export async function startPbftRoom(seed: number) {
  const sim = createSimulatedRoom(5, seed, { isFast: true });
  const replicas = seed % 2 === 1 ? sim.tabs.slice(0, 4) : sim.tabs.slice(1);
  await sim.waitFor(sim.host.quorate.start({ protocol: 'pbft', voters: replicas.map(({ id }) => id) }));
  const primary = waitForLeader(sim, replicas);
  return { sim, replicas, primary, backups: tabsExcept(replicas, primary) };
}

export function submitPut({ quorate }: VirtualTab, value: string): Promise<unknown> {
  return quorate.submit({ op: 'put', path: '/lunch', value });
}

export function isAgreementViolated({ quorate }: VirtualTab): boolean {
  return (
    quorate.safety()?.invariants.find(({ invariant }) => invariant === 'agreement')?.verdict === 'violated'
  );
}

/**
 * Runs a test in which two PBFT replicas collude, and asserts that the two correct replicas diverge. It also
 * asserts that the collusion stays hidden from uninvolved tabs.
 */
export async function runCollusion(plan: CollusionPlan): Promise<SimulatedRoom> {
  const { sim, replicas } = await startPbftRoom(plan.seed);
  const { host, tabs } = sim;
  await runInterlude(sim, replicas, [], plan.before);
  const primary = waitForLeader(sim, replicas);
  const roles = { primary, backup: getTabByIndex(tabsExcept(replicas, primary), plan.backup) };
  const colluders = Object.values(roles);
  const collude = (role: keyof typeof roles): Promise<void> =>
    sim.waitFor(
      (plan.byHost === role ? host : roles[role]).quorate.byzantine.add(roles[role].id, 'colluding'),
    );
  await collude(plan.first);
  await runInterlude(sim, replicas, [roles[plan.first]], plan.between);
  await collude(plan.first === 'primary' ? 'backup' : 'primary');
  await runInterlude(sim, replicas, colluders, plan.after);

  for (const tab of tabsExcept(tabs, ...colluders)) {
    const known = tab === host && plan.byHost !== 'neither' ? [roles[plan.byHost].id] : [];
    expect(tab.room.info().byzantineNodes.map(({ node }) => node)).toEqual(known);
  }
  await sim.waitFor(host.quorate.speed.set(plan.speed));
  sim.advance(100);
  for (let i = 0; i < plan.commands; i += 1)
    // After a violation a client may never get enough matching replies, so the outcome does not matter here.
    void Promise.allSettled([
      submitPut(getTabByIndex(tabs, (plan.submitter + i) % tabs.length), `dish ${i}`),
    ]);
  const correct = tabsExcept(replicas, ...colluders).map(({ id }) => id);
  const haveCorrectDiverged = (): boolean =>
    (
      host.quorate.safety()?.invariants.find(({ invariant }) => invariant === 'agreement')?.violations ?? []
    ).some(
      ({ sides }) => sides.filter(({ nodes }) => nodes.some((node) => correct.includes(node))).length === 2,
    );
  // Pending promises make progress only during `waitFor`.
  for (let waitedMs = 0; waitedMs < 3_000 / plan.speed && !haveCorrectDiverged(); waitedMs += 100) {
    await sim.waitFor(Promise.resolve());
    sim.advance(100);
  }
  expect(haveCorrectDiverged()).toBe(true);
  return sim;
}

async function runInterlude(
  sim: SimulatedRoom,
  replicas: readonly VirtualTab[],
  colluders: readonly VirtualTab[],
  interlude: Interlude,
): Promise<void> {
  const { host } = sim;
  const reload = (tab: VirtualTab): void => {
    tab.close();
    tab.open();
    sim.advance(3_000);
  };
  switch (interlude) {
    case 'nothing':
      return;
    case 'commit':
      await sim.waitFor(submitPut(host, 'tea'));
      return waitForAgreement(sim, replicas);
    case 'view-change': {
      const old = waitForLeader(sim, replicas);
      await sim.waitFor(host.quorate.crash(old.id));
      await sim.waitFor(submitPut(getTabByIndex(tabsExcept(replicas, old), 0), 'tea'));
      await sim.waitFor(host.quorate.restart(old.id));
      sim.advance(3_000);
      return waitForAgreement(sim, replicas);
    }
    case 'reload-host':
      return reload(host);
    case 'reload-colluders':
      for (const tab of colluders) reload(tab);
  }
}
