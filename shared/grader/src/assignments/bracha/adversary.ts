import { nextBoolean, nextInt, pickRandom, shuffled } from '@quorate/protocols/core';
import { expectCompletion, scheduleBroadcasts } from '../common/workload.js';
import { type BrachaCluster, type BrachaMessage, deadlineMs, getThresholds } from './formats.js';
import type { Obligations } from './obligations.js';

const reordering = { drop: 0, duplicate: 0.15, delay: 0.25 };

/** Makes f random nodes Byzantine, so that the test sends their messages, and starts the other nodes. */
function corruptNodes(cluster: BrachaCluster) {
  const { f } = getThresholds(cluster.nodes);
  const order = shuffled(cluster.random, cluster.nodes);
  const [byzantine, correct] = [order.slice(0, f), order.slice(f)];
  for (const node of byzantine) cluster.scripted.set(node, () => undefined);
  cluster.start();
  return { byzantine, correct };
}

function scheduleSends(
  cluster: BrachaCluster,
  afterMs: number,
  senders: readonly string[],
  receivers: readonly string[],
  message: BrachaMessage,
): void {
  for (const from of senders)
    for (const to of receivers) cluster.scheduleOptional(afterMs, () => cluster.sendAs(from, to, message));
}

function finish(cluster: BrachaCluster): void {
  cluster.runFor(1_000);
  cluster.network.clearFaults();
  expectCompletion(cluster, deadlineMs);
}

export function runWithoutFaults(cluster: BrachaCluster): void {
  scheduleBroadcasts(cluster, 4, 40);
  cluster.start();
  finish(cluster);
}

export function reorderMessages(cluster: BrachaCluster): void {
  cluster.network.faultRates = reordering;
  runWithoutFaults(cluster);
}

export function staySilent(cluster: BrachaCluster): void {
  scheduleBroadcasts(cluster, 2, 40, corruptNodes(cluster).correct);
  cluster.network.faultRates = reordering;
  finish(cluster);
}

/**
 * Delays a correct node's broadcast. Meanwhile the Byzantine nodes send a different value with the same
 * broadcast id, either in that node's name or in their own.
 */
export function impersonate(cluster: BrachaCluster, obligations: Obligations): void {
  const { random, network } = cluster;
  const { byzantine, correct } = corruptNodes(cluster);
  obligations.suspects = byzantine;
  const victim = pickRandom(random, correct);
  const origin = nextBoolean(random, 0.5) ? victim : pickRandom(random, byzantine);
  network.route = ({ from }) => (from === victim ? 'hold' : 'deliver');
  const id = cluster.request(victim, { type: 'broadcast', value: 'pizza' });
  for (const type of ['Initial', 'Echo', 'Ready'] as const)
    for (let copy = 0; copy < 3; copy++)
      scheduleSends(cluster, nextInt(random, 1, 50), byzantine, correct, {
        type,
        origin,
        id,
        value: 'bulgogi',
      });
  finish(cluster);
}

/**
 * Makes the Byzantine nodes send just enough messages for one correct node to deliver. The other nodes can
 * then deliver only if they implement the rule to send Ready after receiving f + 1 Ready messages.
 */
export function favourOneNode(cluster: BrachaCluster): void {
  const { f, echoQuorum } = getThresholds(cluster.nodes);
  const { byzantine, correct } = corruptNodes(cluster);
  const origin = pickRandom(cluster.random, byzantine);
  const fields = { origin, id: 'b1', value: 'pizza' };
  scheduleSends(cluster, 1, [origin], correct.slice(0, echoQuorum - f), { type: 'Initial', ...fields });
  if (nextBoolean(cluster.random, 0.5))
    scheduleSends(cluster, 1, [origin], correct.slice(echoQuorum - f), {
      type: 'Initial',
      ...fields,
      value: 'bulgogi',
    });
  scheduleSends(cluster, 20, byzantine, correct.slice(0, f + 1), { type: 'Echo', ...fields });
  scheduleSends(cluster, 40, byzantine, correct.slice(0, 1), { type: 'Ready', ...fields });
  finish(cluster);
}

/**
 * Makes the Byzantine nodes send one value to some correct nodes and another value to the rest. At random,
 * they also omit messages or send a node both values.
 */
export function equivocate(cluster: BrachaCluster, obligations: Obligations): void {
  const { random } = cluster;
  const { byzantine, correct } = corruptNodes(cluster);
  const origin = pickRandom(random, byzantine);
  obligations.suspects = byzantine;
  const split = nextInt(random, 1, correct.length - 1);
  const [support, contradiction] = [pickRandom(random, [0.7, 1]), pickRandom(random, [0, 0.5])];
  for (const [i, to] of correct.entries()) {
    const send = (value: string, chance: number) => {
      for (const type of ['Initial', 'Echo', 'Ready'] as const) {
        const senders = (type === 'Initial' ? [origin] : byzantine).filter(() => nextBoolean(random, chance));
        scheduleSends(cluster, nextInt(random, 1, 80), senders, [to], { type, origin, id: 'b1', value });
      }
    };
    send('pizza', i < split ? support : contradiction);
    send('bulgogi', i < split ? contradiction : support);
  }
  scheduleBroadcasts(cluster, 1, 80, correct);
  if (nextBoolean(random, 0.5)) cluster.network.faultRates = reordering;
  finish(cluster);
}
