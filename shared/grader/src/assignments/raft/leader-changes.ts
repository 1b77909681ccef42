import { nextBoolean, nextInt, pickRandom, type RandomState, shuffled } from '@quorate/protocols/core';
import { roundTripMs } from '../election/driver.js';
import { getMajority } from '../election/rules.js';
import { compareLogs } from '../election/voter-rules.js';
import type { RaftDriver } from './driver.js';

/**
 * Elects one leader after another, and lets each reach only some nodes. Logs diverge as in Figure 7, deposed leaders
 * keep receiving requests, and held messages arrive several terms late.
 */
export function runLeaderChanges(driver: RaftDriver): void {
  const { cluster } = driver;
  const { network, nodes } = cluster;
  const rounds = nextInt(cluster.random, 4, 8);
  network.faultRates = { drop: 0, duplicate: pickRandom(cluster.random, [0, 0.2]), delay: 0 };
  const formerLeaders: string[] = [];
  driver.controlElections();
  cluster.start();
  for (let round = 0; round < rounds; round++)
    driver.runOptional((random) => {
      for (const node of nodes) if (nextBoolean(random, 0.12)) cluster.crash(node);
      cluster.start();
      const leader = electAnyNode(driver, random, formerLeaders);
      formerLeaders.push(leader);
      for (let phase = 0; phase < 2; phase++) {
        for (let i = pickRandom(random, [0, 1, 1, 3]); i > 0; i--) driver.request(leader, 'put');
        cluster.runFor(pickRandom(random, [2, roundTripMs, 60]));
        for (const node of driver.elections.listLeaders(nodes))
          if (nextBoolean(random, 0.4)) driver.request(node, 'get');
        const receivers = nodes.filter(() => nextBoolean(random, 0.3));
        network.release(({ to }) => receivers.includes(to));
        network.redeliver(leader, pickRandom(random, [0, 0, 6]), random);
        cluster.runFor(roundTripMs);
        disturbLinks(driver, random, leader);
      }
    });
}

/** Tries to elect a node whose log allows it, preferably a former leader, and returns that node. */
function electAnyNode(driver: RaftDriver, random: RandomState, formerLeaders: readonly string[]): string {
  const { network, nodes } = driver.cluster;
  const needed = getMajority(nodes) - 1;
  const listVoters = (candidate: string) =>
    nodes.filter(
      (node) =>
        node !== candidate && compareLogs(driver.logOf(candidate).getEnd(), driver.logOf(node).getEnd()) >= 0,
    );
  const electable = [...nodes, ...formerLeaders].filter((node) => listVoters(node).length >= needed);
  const challengers = electable.filter((node) => node !== formerLeaders.at(-1));
  const candidate = pickRandom(random, challengers.length > 0 ? challengers : electable);
  const side = [candidate, ...shuffled(random, listVoters(candidate)).slice(0, needed)];
  network.partition(side.sort());
  network.route = () => 'deliver';
  driver.tryToElect(candidate, 5);
  if (nextBoolean(random, 0.5)) network.heal();
  disturbLinks(driver, random, candidate);
  return candidate;
}

/** Chooses, for each direction of each of the leader's links, whether it delivers, holds or loses messages. */
function disturbLinks({ cluster }: RaftDriver, random: RandomState, leader: string): void {
  const chance = pickRandom(random, [0, 0.3, 0.6]);
  const sampleFates = () =>
    new Map(
      cluster.nodes
        .filter(() => nextBoolean(random, chance))
        .map((node) => [node, pickRandom(random, ['hold', 'hold', 'drop'] as const)]),
    );
  const [outgoing, incoming] = [sampleFates(), sampleFates()];
  cluster.network.route = ({ from, to }) =>
    (from === leader ? outgoing.get(to) : incoming.get(from)) ?? 'deliver';
}
