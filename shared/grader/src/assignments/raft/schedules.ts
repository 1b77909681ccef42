/*
 * Schedules that random faults rarely produce. Every node runs the program, so a leader receives any extra fields
 * that its followers add to their replies.
 */

import { nextBoolean, nextInt, pickRandom, type RandomState, shuffled } from '@quorate/protocols/core';
import { getMajority } from '../common/rules.js';
import { roundTripMs } from '../election/driver.js';
import { compareLogs } from '../election/voter-rules.js';
import { type RaftDriver, type Roles, replicationMs } from './driver.js';

/** Loses a request's messages or their replies, and restarts a follower. No later request helps the leader along. */
export function runRetransmission(driver: RaftDriver): void {
  const { cluster } = driver;
  for (const lost of ['AppendEntries', 'AppendEntriesReply'])
    for (const type of ['put', 'get'] as const)
      driver.runSchedule(({ s1 }) => {
        cluster.network.route = ({ message }) => (message.type === lost ? 'drop' : 'deliver');
        driver.request(s1, type);
        cluster.runFor(60);
        driver.clearFaults();
        driver.expectCatchUp();
      });
  driver.runSchedule(({ s1, s2 }) => {
    cluster.crash(s2);
    driver.write(s1);
    cluster.runFor(6_000);
    cluster.start();
    driver.clearFaults();
    driver.expectCatchUp();
  });
}

/**
 * Tests the election restriction. s3 misses a committed entry and deposes the leader while s2 is down, so the
 * deposed leader must be elected again. Afterwards all nodes crash, and only s2 and s3 restart.
 */
export function runLaggingCandidate(driver: RaftDriver): void {
  const { cluster } = driver;
  driver.runSchedule(({ s1, s2, s3 }) => {
    cluster.network.partition([s3]);
    driver.write(s1);
    driver.timeOut(s3);
    cluster.crash(s2);
    driver.expectRecovery();
    for (const node of cluster.nodes) cluster.crash(node);
    cluster.start([s2, s3]);
    driver.tryToElect(s2, 2);
  });
}

/**
 * Tests a stale leader: s1 keeps receiving requests after s2 has replaced it. The log of s1 ends up longer but with
 * an older last term, and other entries take the indexes at which its clients are waiting.
 */
export function runStaleLeader(driver: RaftDriver): void {
  const { cluster } = driver;
  for (const isElectedAgain of [false, true])
    driver.runSchedule(({ s1, s2, s3, others }, random) => {
      cluster.network.partition([s1, ...others.slice(1)]);
      // A second term must not reach the last of these indexes, so that a request left waiting there stays blocked.
      const count = nextInt(random, 6, 12) + (isElectedAgain ? 15 : 0);
      for (let i = count; i > 0; i--) driver.request(s1, i % 3 === 0 ? 'get' : 'put');
      driver.elect(s2);
      driver.write(s2);
      driver.request(s1, 'get');
      cluster.crash(s2);
      cluster.network.heal();
      driver.tryToElect(s1, 2);
      driver.elect(s3);
      driver.replicate(s3, s1, 1);
      if (isElectedAgain) driver.elect(s1);
      for (let i = 0; i < 3; i++) driver.write(isElectedAgain ? s1 : s3);
    });
}

/** Tests reads that bypass the log, at a leader that has just been replaced and at one that has just been elected. */
export function runStaleReads(driver: RaftDriver): void {
  const { cluster } = driver;
  for (const areRepliesLate of [true, false])
    driver.runSchedule((roles) => readAtOldLeader(driver, roles, areRepliesLate));
  driver.runSchedule((roles) => {
    // Confirmations from the leader's previous term must not count, even if they arrive now.
    const { s1, s2 } = roles;
    for (let i = 0; i < 10; i++) driver.expectSuccess('get');
    driver.synchronize(s1);
    cluster.network.route = ({ to }) => (to === s1 ? 'hold' : 'deliver');
    driver.request(s1, 'get');
    cluster.runFor(roundTripMs);
    cluster.network.route = () => 'deliver';
    driver.elect(s2);
    driver.replicate(s2, s1, 1);
    driver.elect(s1);
    driver.write(s1);
    driver.synchronize(s1);
    readAtOldLeader(driver, roles, false);
  });
  for (const isLagging of [false, true])
    driver.runSchedule(({ s1, s2, s3, others }) => {
      // Lagging followers confirm the new leader with rejections, before it can commit anything.
      if (isLagging) cluster.network.partition([s3, ...others.slice(1)]);
      const applied = driver.checker.getLastApplied(s1);
      cluster.network.route = ({ message }) =>
        message.type === 'AppendEntries' && message.leaderCommit > applied ? 'drop' : 'deliver';
      driver.write(s1);
      cluster.runFor(roundTripMs);
      cluster.crash(s1);
      cluster.network.clearFaults();
      driver.elect(s2);
      driver.request(s2, 'get');
      cluster.runFor(replicationMs);
      driver.expectSuccess('get');
    });
}

/** s2 replaces s1 and overwrites a value, just after a majority has last answered s1. */
function readAtOldLeader(driver: RaftDriver, { s1, s2, others }: Roles, areRepliesLate: boolean): void {
  const { cluster } = driver;
  const { network } = cluster;
  // With five nodes, s1 keeps a follower, whose replies do not prove that it is still the leader.
  const minority = [s1, ...others.slice(1)];
  if (areRepliesLate) network.route = ({ from }) => (minority.includes(from) ? 'deliver' : 'hold');
  // This read renews a lease, or starts a round of confirmation that the later read must not share.
  driver.request(s1, 'get');
  cluster.runFor(areRepliesLate ? 80 : roundTripMs);
  network.partition(minority);
  network.route = () => 'deliver';
  driver.elect(s2);
  // These writes extend beyond the index at which s1 would append the next read.
  for (let i = 0; i < 3; i++) driver.write(s2);
  for (const node of cluster.nodes) driver.request(node, 'get');
  cluster.runFor(areRepliesLate ? 60 : 0);
  network.release();
  cluster.runFor(roundTripMs);
  driver.request(s1, 'get');
  cluster.runFor(replicationMs);
}

/**
 * Tests a leader's second term. s2 acknowledges entries that s3 then overwrites on s1. Once s1 leads again, those
 * acknowledgements must not count, whether they arrived in the first term or arrive now.
 */
export function runSecondTerm(driver: RaftDriver): void {
  const { cluster } = driver;
  const { network } = cluster;
  const variants = [
    [false, 'AppendEntries'],
    [false, 'AppendEntriesReply'],
    [true, 'AppendEntries'],
  ] as const;
  for (const [areRepliesLate, deposedBy] of variants)
    driver.runSchedule(({ s1, s2, s3 }) => {
      network.partition([s1, s2]);
      network.route = ({ from }) => (areRepliesLate && from === s2 ? 'hold' : 'deliver');
      driver.replicate(s1, s2, 6, 5 * replicationMs);
      driver.elect(s3);
      network.partition([s2]);
      // s1 learns of the new term from a reply or from the new leader.
      const { route } = network;
      network.route = (envelope) =>
        envelope.to === s1 && envelope.message.type !== deposedBy ? 'drop' : route(envelope);
      cluster.runUntil(replicationMs, () => !driver.isLeader(s1));
      network.route = route;
      driver.replicate(s3, s1, 1);
      driver.elect(s1);
      network.partition([s1, s3]);
      for (let i = 0; i < 6; i++) driver.request(s1, 'put');
      network.release();
      cluster.runFor(2 * replicationMs);
    });
}

/** Reproduces Figure 8 of the Raft paper, in which an entry stored on a majority is overwritten. s3 is its S5. */
export function runFigure8(driver: RaftDriver): void {
  const { cluster } = driver;
  const { network } = cluster;
  for (const hasNewEntry of [false, true])
    driver.runSchedule(({ s1, s2, s3, others }) => {
      // (a) s1 replicates an entry to s2 only.
      network.partition([s1, s2]);
      driver.replicate(s1, s2, 1);
      const oldIndex = driver.logOf(s1).getEnd().lastLogIndex;
      // (b) s3 is elected by the others, and appends another entry at that index.
      cluster.crash(s1);
      network.route = ({ message }) => (message.type === 'AppendEntries' ? 'drop' : 'deliver');
      driver.elect(s3);
      driver.request(s3, 'put');
      // (c) s1 is elected again, and its old entry reaches a majority. No entry of its new term does.
      cluster.crash(s3);
      network.partition([s3, ...others.slice(1)]);
      network.route = ({ message }) =>
        message.type === 'AppendEntries' && message.entries.at(-1)?.term === message.term
          ? 'drop'
          : 'deliver';
      cluster.start([s1]);
      driver.elect(s1);
      cluster.runUntil(3 * replicationMs, () =>
        others.some((node) => driver.logOf(node).getEnd().lastLogIndex >= oldIndex),
      );
      if (hasNewEntry) driver.request(s1, 'put');
      cluster.runFor(replicationMs);
      // (d) s3 is elected again, and overwrites that entry.
      cluster.crash(s1);
      network.clearFaults();
      cluster.start([s3]);
      driver.elect(s3);
      driver.write(s3);
    });
}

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
