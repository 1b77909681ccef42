import type { LabProgress } from '../../../src/api/labs.js';

import { findRoles, type LabPlayers, type RoundScript } from '../players.js';

/** Makes every player ready for a secret round, and waits for its first phase. */
export async function passBriefing(group: LabPlayers): Promise<LabProgress> {
  await group.untilGoal('briefing');
  await group.proceed(/I am ready/);
  return group.untilGoal('prePrepare');
}

const equivocate: RoundScript = async (group) => {
  await passBriefing(group);
  await group.equivocate('PrePrepare');
  await group.untilGoal('prepare');
  await group.equivocate('Prepare');
  await group.untilGoal('commit');
  await group.equivocate('Commit');
  await group.untilGoal('accuse');
  await group.proceed(/^Continue$/);
};

export const breakPbft: readonly RoundScript[] = [
  async (group) => {
    const { players } = await group.untilGoal('submit');
    await group.submit(String(players.at(-1)), 'pizza');
  },
  async (group) => {
    const [primary, backup] = await findRoles(group, 'close', 'primary');
    await group.close(primary);
    await group.untilGoal('submit');
    await group.submit(backup, 'pizza');
  },
  equivocate,
  equivocate,
  async (group) => {
    await group.untilGoal('choose');
    await group.proceed(/^Without/, /cannot get smaller/);
    await group.untilGoal('explain');
    await group.proceed(/would have to vote twice/, /^Continue$/);
    await group.untilGoal('generalise');
    await group.proceed(/Seven$/, /^Continue$/);
  },
];
