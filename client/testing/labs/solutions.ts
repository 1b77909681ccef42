import { findRoles, type LabPlayers, type RoundScript } from './players.js';

/* The moves that solve each round. The same scripts run in the simulator, in a simulated room and on real tabs. */

const recoverZab: readonly RoundScript[] = [
  async (group) => {
    const { players, spares } = await group.untilGoal('write');
    await group.submit(String(players[0]), 'pizza');
    await group.untilGoal('overwrite');
    await group.submit(String(players[1] ?? spares[0]), 'tea');
  },
  async (group) => {
    const [leader] = await findRoles(group, 'copy', 'oldLeader');
    await group.press(null, 'receive');
    await group.untilGoal('crash');
    await group.close(leader);
  },
  async (group) => {
    const [leader] = await findRoles(group, 'crash', 'oldLeader');
    await group.close(leader);
    await group.untilGoal('rejoin');
    await group.reopen(leader);
  },
  (group) => group.decideByHand(),
];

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

const getTheMessageThrough: readonly RoundScript[] = [
  crashSender,
  crashSender,
  crashSender,
  (group) => separateSenders(group, 'invert'),
  (group) => separateSenders(group, 'isolate'),
];

const crashRaft: readonly RoundScript[] = [
  async (group) => {
    const [leader, follower] = await findRoles(group, 'elect', 'leader');
    await group.close(leader);
    await group.untilGoal('commit');
    await group.submit(follower, 'tea');
  },
  (group) => group.decideByHand(),
  async (group) => {
    const [leader, last, followers] = await findRoles(group, 'survive', 'leader');
    await group.close(...followers.slice(-Math.floor(followers.length / 2)));
    await group.submit(leader, 'pizza');
    await group.untilGoal('stall');
    await group.close(leader);
    await group.submit(last, 'tea');
    await group.untilGoal('recover');
    await group.reopen(leader);
  },
  async (group) => {
    const [leader, follower] = await findRoles(group, 'split', 'leader');
    await group.cut(leader);
    await group.untilGoal('conflict');
    await group.submit(leader, 'tea');
    await group.submit(follower, 'pizza');
    await group.untilGoal('heal');
    await group.reconnect(leader);
  },
  async (group) => {
    const { players, spares } = await group.untilGoal('closeAll');
    await group.close(...players, ...spares);
    await group.reopen(...players, ...spares);
  },
  async (group) => {
    const [first] = await findRoles(group, 'replicate', 'first');
    await group.press(first, 'timeOut');
    const [rival] = await findRoles(group, 'challenge', 'rival');
    await group.press(rival, 'timeOut');
  },
];

/** Picks pizza for the replica that colluders must make execute it, or else for the first, and tea for the others. */
export function splitVotes(note: string, labels: readonly string[]): number {
  const victim = /make (.+) execute pizza/.exec(note)?.[1] ?? '';
  return Math.max(
    0,
    labels.findIndex((label) => label.includes(`${victim}: pizza\n`)),
  );
}

const equivocate: RoundScript = (group) => group.decideByHand({ pick: splitVotes });

export const breakPbft: readonly RoundScript[] = [
  async (group) => {
    const [primary, backup] = await findRoles(group, 'commit', 'oldPrimary');
    await group.submit(backup, 'pizza');
    await group.untilGoal('replace');
    await group.close(primary);
    await group.submit(backup, 'tea');
  },
  (group) => group.decideByHand(),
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

const agreeWithPaxos: readonly RoundScript[] = [
  async (group) => group.submit(String((await group.untilGoal('propose')).players[0]), 'pizza'),
  async (group) => {
    const { players } = await group.untilGoal('propose');
    await group.submit(String(players[0]), 'pizza');
    const [first, rival] = await findRoles(group, 'outbid', 'first');
    await group.submit(rival, 'tea');
    await group.untilGoal('retake');
    await group.press(first, 'sendAccept');
    await group.press(first, 'sendPrepare');
    await group.untilGoal('choose');
    await group.press(first, 'sendAccept');
  },
  (group) => group.decideByHand(),
  async (group) => {
    const [first, , others] = await findRoles(group, 'crash', 'first');
    await group.close(first);
    await group.untilGoal('challenge');
    await group.submit(String(others.at(-1)), 'tea');
  },
  async (group) => {
    await group.untilGoal('slow');
    await group.press(null, 'slow');
    const [leader, other] = await findRoles(group, 'isolate', 'leader');
    await group.cut(leader);
    await group.untilGoal('write');
    await group.submit(other, 'tea');
    await group.untilGoal('read');
    await group.press(leader, 'read');
  },
];

/** One script for each round, by the lab's id. */
export const solutions: { readonly [lab: string]: readonly RoundScript[] } = {
  'agree-with-paxos': agreeWithPaxos,
  'break-pbft': breakPbft,
  'crash-raft': crashRaft,
  'get-the-message-through': getTheMessageThrough,
  'recover-zab': recoverZab,
};

export function getSolution(lab: string, round: number): RoundScript {
  const script = solutions[lab]?.[round - 1];
  if (script === undefined) throw new RangeError(`there is no solution for round ${round} of ${lab}`);
  return script;
}
