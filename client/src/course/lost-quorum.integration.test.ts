import { assert, majority } from '@quorate/protocols/core';
import { expect, it } from 'vitest';
import { findRoles } from '../../testing/labs/players.js';
import { playSoloRound } from '../../testing/labs/solo-lab.js';
import { findLab } from './curriculum.js';

it.each([
  ['agree-with-paxos', 4, 'crash', 'first'],
  ['crash-raft', 1, 'elect', 'oldLeader'],
  ['recover-zab', 3, 'crash', 'oldLeader'],
  ['break-pbft', 1, 'commit', 'oldPrimary'],
])('%s, round %i, names the node to restart after one crash too many', async (id, round, goal, fact) => {
  const lab = findLab(id);
  assert(lab !== undefined, 'the lab is missing');
  const { isSolved } = await playSoloRound(lab, { round }, async (group) => {
    const driver = group.driverOf();
    const [target, survivor, others] = await findRoles(group, goal, fact);
    const bystanders = others.slice(majority(others.length + 1) - 1);
    await group.close(...bystanders);
    await group.sleep(1_000);
    expect(driver.findNodeToRestart()).toBeUndefined();
    await group.close(target);
    const named = await group.until(() => driver.findNodeToRestart());
    expect(bystanders).toContain(named);
    await group.reopen(named);
    await group.until(() => driver.findNodeToRestart() === undefined);
    await group.submit(survivor, 'tea');
    await group.sleep(40_000);
    await group.reopen(target);
  });
  expect(isSolved).toBe(true);
});
