import { findRoles, type LabPlayers, type RoundScript } from '../players.js';

const crashSender: RoundScript = async (group) => {
  const [sender] = await findRoles(group, 'broadcast', 'sender');
  await group.submit(sender, 'tea');
  await group.untilGoal('deliver');
  await group.press(null, 'receive');
  await group.untilGoal('crash');
  await group.close(sender);
};

async function separateSenders(group: LabPlayers, firstGoal: string): Promise<void> {
  const { players, spares } = await group.untilGoal(firstGoal);
  const [sender = '', otherSender = ''] = [...players, ...spares];
  await group.cut(sender);
  await group.submit(sender, 'pizza');
  await group.submit(otherSender, 'tea');
  await group.untilDelivered(otherSender);
  await group.reconnect(sender);
}

export const getTheMessageThrough: readonly RoundScript[] = [
  crashSender,
  crashSender,
  crashSender,
  (group) => separateSenders(group, 'invert'),
  (group) => separateSenders(group, 'isolate'),
];
