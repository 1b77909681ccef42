/* Tests of the store that clients see, with varied requests, cluster sizes and log lengths. */

import { nextInt, shuffled } from '@quorate/protocols/core';
import { getMajority } from '../common/rules.js';
import type { RaftDriver } from './driver.js';
import { awkwardKeys, awkwardValues } from './driver.js';

/** Sends requests to followers, to a candidate, and then concurrently to the leader. */
export function runRequests(driver: RaftDriver): void {
  const { cluster, elections } = driver;
  const requestEverywhere = () => {
    for (const node of cluster.nodes) for (const type of ['get', 'put'] as const) driver.request(node, type);
  };
  driver.scheduleRequests(8, 800);
  cluster.start();
  cluster.runUntil(1_000, () => cluster.nodes.some((node) => elections.getCandidacyTerm(node) > 0));
  driver.runOptional(requestEverywhere);
  driver.expectStableLeader();
  // A stream of requests must not postpone the heartbeats.
  if (cluster.nodes.length === 3)
    driver.runOptional(() => {
      for (let i = 0; i < 30; i++) {
        driver.request(driver.expectLeader(), 'put');
        driver.expectStableLeader(30);
      }
    });
  const leader = driver.establishLeader();
  driver.runOptional(requestEverywhere);
  driver.runOptional(() =>
    driver.expectReplies(
      (['get', 'put', 'get', 'put', 'put', 'get'] as const).map((type) => driver.request(leader, type)),
    ),
  );
}

/** Reads and writes awkward keys and values, and writes a value that the key has had before. */
export function runKeysAndValues(driver: RaftDriver): void {
  const { cluster, workload } = driver;
  const leader = driver.establishLeader();
  const read = (key: string) => driver.expectReplies([driver.request(leader, 'get', key)]);
  for (const value of [...awkwardValues, 1, 1])
    driver.runOptional(() => {
      driver.expectReplies([cluster.request(leader, { type: 'put', key: workload.key, value })]);
      read(workload.key);
    });
  for (const key of awkwardKeys)
    driver.runOptional(() => {
      read(key);
      driver.expectReplies([driver.request(leader, 'put', key)]);
      read(key);
    });
}

/** Requires a bare majority to commit, and one node fewer not to. Then restarts all nodes. */
export function runBareMajority(driver: RaftDriver): void {
  const { cluster } = driver;
  const order = shuffled(cluster.random, cluster.nodes);
  const leader = driver.establishLeader();
  const followers = order.filter((node) => node !== leader);
  const majority = getMajority(cluster.nodes);
  for (const node of followers.slice(majority - 1)) cluster.crash(node);
  driver.expectReplies([driver.request(leader, 'put'), driver.request(leader, 'get')]);
  for (const node of followers.slice(majority - 2)) cluster.crash(node);
  // The indexes pass 9, where the order of strings differs from the order of numbers.
  for (let i = 0; i < 9; i++) driver.request(leader, 'put', 'minority');
  cluster.runFor(200);
  for (const node of cluster.nodes) cluster.crash(node);
  cluster.start(order.slice(0, majority));
}

/**
 * Builds a log of over 100 entries. A new leader must send many entries of an earlier term to one follower, and the
 * whole log to the other. Keys of every age must remain readable.
 */
export function runLongLog(driver: RaftDriver): void {
  const { cluster } = driver;
  driver.runSchedule(({ s1, s2, s3 }, random) => {
    const put = (count: number, prefix: string) =>
      Array.from({ length: count }, (_, i) => driver.request(s1, 'put', `${prefix}${i}`));
    cluster.crash(s3);
    for (const prefix of 'abcde') driver.expectReplies(put(nextInt(random, 12, 14), prefix));
    driver.expectSuccess('get', 'a0');
    cluster.crash(s2);
    put(70, 'f');
    cluster.crash(s1);
    cluster.runFor(10);
    cluster.start([s1, s2]);
    driver.elect(s1);
    driver.write(s1);
    for (const prefix of 'abcdef') driver.expectSuccess('get', `${prefix}0`);
    cluster.start();
  });
}
