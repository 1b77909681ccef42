import { describe, expect, test } from 'vitest';
import {
  type CollusionPlan,
  isAgreementViolated,
  runCollusion,
  startPbftRoom,
  submitPut,
} from '../../../testing/live/collusion.js';
import { getTabByIndex } from '../../../testing/simulated-room/room-helpers.js';

const plain: CollusionPlan = {
  seed: 1,
  backup: 0,
  first: 'primary',
  before: 'nothing',
  between: 'nothing',
  after: 'nothing',
  byHost: 'neither',
  submitter: 0,
  commands: 1,
  speed: 1,
};

describe('collusion between the primary and one backup of four PBFT replicas', () => {
  test.each<Partial<CollusionPlan>>([
    {},
    { seed: 2, first: 'backup', backup: 1, before: 'commit', submitter: 2 },
    { seed: 3, between: 'commit', submitter: 3, commands: 3 },
    { seed: 4, before: 'view-change', speed: 1 / 20 },
    { seed: 5, after: 'reload-colluders', byHost: 'backup' },
    { seed: 1, first: 'backup', before: 'view-change', between: 'reload-host' },
    { seed: 6, between: 'reload-host', byHost: 'primary', submitter: 1 },
  ])('violates agreement on the next command: %o', async (varied) => {
    await runCollusion({ ...plain, ...varied });
  });
});

test('a colluding primary follows the protocol once its partner has stopped colluding', async () => {
  const { sim, replicas, primary, backups } = await startPbftRoom(7);
  const [partner = primary] = backups;
  for (const { id, quorate } of [primary, partner]) await sim.waitFor(quorate.byzantine.add(id, 'colluding'));
  await sim.waitFor(partner.quorate.byzantine.remove(partner.id));
  sim.advance(100);
  for (const tab of replicas) await sim.waitFor(submitPut(tab, tab.name));
  sim.advance(3_000);
  expect(isAgreementViolated(sim.host)).toBe(false);
  expect(new Set(replicas.map(({ quorate }) => quorate.status().digest)).size).toBe(1);
  expect(sim.host.quorate.evidence()).toEqual([]);
});

test('the invariant checker reports an agreement violation when replicas commit conflicting batches of different lengths', async () => {
  const { sim, primary, backups } = await startPbftRoom(8);
  const { host } = sim;
  await sim.waitFor(submitPut(host, 'tea'));
  for (const { id, quorate } of [primary, ...backups.slice(0, 1)])
    await sim.waitFor(quorate.byzantine.add(id, 'colluding'));
  sim.advance(100);
  // Both commands travel in one request, which one correct replica receives as a single null entry.
  await sim.waitFor(Promise.all([submitPut(host, 'pizza'), submitPut(host, 'kimbap')]));
  sim.advanceUntil(() => isAgreementViolated(host), 3_000);
});

test('an agreement violation is still reported after one of the diverged replicas is revealed as Byzantine', async () => {
  const { sim, primary, backups } = await startPbftRoom(2);
  const { host } = sim;
  for (const { id, quorate } of [primary, getTabByIndex(backups, 0)])
    await sim.waitFor(quorate.byzantine.add(id, 'colluding'));
  sim.advance(100);
  await sim.waitFor(submitPut(host, 'pizza'));
  sim.advanceUntil(() => isAgreementViolated(host), 3_000);
  const { id, quorate } = getTabByIndex(backups, 1);
  await sim.waitFor(quorate.byzantine.add(id, 'forge-votes'));
  await sim.waitFor(quorate.reveal(id));
  sim.advance(500);
  expect(host.quorate.safety()?.excluded).toContain(id);
  expect(isAgreementViolated(host)).toBe(true);
  host.close();
  host.open();
  sim.advance(3_000);
  sim.advanceUntil(() => isAgreementViolated(host) && host.quorate.safety()?.excluded.length === 3, 5_000);
});

test('every tab keeps reporting a violation after a diverged replica is revealed as Byzantine or the host reloads', async () => {
  const { sim, replicas, primary, backups } = await startPbftRoom(2);
  const isAnnounced = (): boolean =>
    replicas.every(({ quorate }) => quorate.room().violatedRuns.length === 1);
  for (const { id, quorate } of [primary, getTabByIndex(backups, 0)])
    await sim.waitFor(quorate.byzantine.add(id, 'colluding'));
  sim.advance(1_000);
  expect(primary.quorate.room().violatedRuns).toEqual([]);
  await sim.waitFor(submitPut(sim.host, 'pizza'));
  sim.advanceUntil(isAnnounced, 3_000);
  const { id, quorate } = getTabByIndex(backups, 1);
  await sim.waitFor(quorate.byzantine.add(id, 'forge-votes'));
  await sim.waitFor(quorate.reveal(id));
  sim.advance(2_000);
  expect(isAnnounced()).toBe(true);
  sim.host.close();
  sim.advance(5_000);
  sim.host.open();
  for (let waitedMs = 0; waitedMs < 20_000; waitedMs += 50) {
    expect(isAnnounced(), `after ${waitedMs} ms`).toBe(true);
    sim.advance(50);
  }
});
