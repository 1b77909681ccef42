/* Tests of one node's log against scripted leaders and candidates. */

import { nextBoolean, nextInt, pickRandom, type RandomState } from '@quorate/protocols/core';
import { recoveryMs } from '../election/driver.js';
import { deposeLeader } from '../election/one-node.js';
import { type PeerMessages, ScriptedPeers } from '../election/scripted-peers.js';
import { first, receives } from '../harness/cause.js';
import type { RaftDriver } from './driver.js';
import type { Entry, RaftMessage } from './formats.js';

/** A scripted leader. The scripted peers are a majority, so it can be elected and commit without the node. */
type Leader = { readonly id: string; readonly term: number; readonly log: Entry[]; commitIndex: number };

function requestVote(term: number, lastLogIndex = 0, lastLogTerm = 0): RaftMessage {
  return { type: 'RequestVote', term, lastLogIndex, lastLogTerm };
}

function appendEntries(
  { term, log, commitIndex }: Omit<Leader, 'id'>,
  prevLogIndex = 0,
  count = log.length,
): RaftMessage {
  return {
    type: 'AppendEntries',
    term,
    prevLogIndex,
    prevLogTerm: log[prevLogIndex - 1]?.term ?? 0,
    entries: log.slice(prevLogIndex, prevLogIndex + count),
    leaderCommit: commitIndex,
  };
}

export const peerMessages: PeerMessages<RaftMessage> = {
  requestVote,
  vote: (term, voteGranted) => ({ type: 'RequestVoteReply', term, voteGranted }),
  heartbeat: (term) => appendEntries({ term, log: [], commitIndex: 0 }),
  refusals: [
    (term) => ({ type: 'RequestVoteReply', term, voteGranted: false }),
    (term) => ({ type: 'AppendEntriesReply', term, success: false, matchIndex: 0 }),
  ],
};

function createNoOps(term: number, count: number): Entry[] {
  return Array.from({ length: count }, () => ({ term, command: null }));
}

/** Requests votes for logs that are older, newer, shorter and longer than the node's, in every combination. */
export function runLogComparison(driver: RaftDriver): void {
  const peers = new ScriptedPeers(driver, peerMessages);
  // The neighbours of 10 have different numbers of digits.
  const log = [...createNoOps(2, 3), ...createNoOps(10, 7)];
  peers.send(appendEntries({ term: 10, log, commitIndex: 1 }));
  peers.send(appendEntries({ term: 12, log, commitIndex: 1 }, log.length));
  peers.expectCandidacy('silence');
  for (const lastLogTerm of [9, 10, 11])
    for (const lastLogIndex of [4, 9, 10, 11, 2_000])
      driver.runOptional((random) => {
        if (nextBoolean(random, 0.3)) peers.restart();
        peers.waitWithoutLeader();
        const term = peers.term + 1;
        // A refusal must not use up the vote.
        if (nextBoolean(random, 0.5)) peers.send(requestVote(term), peers.ids.at(-1));
        for (let copies = 2; copies > 0; copies--) peers.send(requestVote(term, lastLogIndex, lastLogTerm));
      });
}

/** Tests the election timer of a node that refuses a lagging candidate, or whose log does not match the leader's. */
export function runLogTimers(driver: RaftDriver): void {
  const peers = new ScriptedPeers(driver, peerMessages);
  const createLeader = (term: number) => ({ term, log: createNoOps(term, 30), commitIndex: 0 });
  peers.send(appendEntries(createLeader(1), 0, 2));
  peers.expectCandidacy('silence');
  driver.runOptional(() =>
    peers.expectCandidacy('laggingCandidate', () => peers.send(requestVote(peers.term + 1))),
  );
  for (const prevLogIndex of [30, 2, 0])
    driver.runOptional(() => {
      peers.expectCandidacy('silence');
      const message = appendEntries(createLeader(peers.term), prevLogIndex, 2);
      peers.expectTimerResets('appendEntries', () => peers.send(message));
    });
  deposeLeader(peers, requestVote);
  deposeLeader(peers, (term) => appendEntries(createLeader(term), 30));
}

/** Plays a series of leaders with diverging logs, which send arbitrary parts of those logs in any order. */
export class ScriptedLeaders {
  private readonly peers: ScriptedPeers<RaftMessage>;
  private readonly leaders: Leader[];
  private readonly sent: (readonly [RaftMessage, string])[] = [];
  private current: Leader;
  private committed: readonly Entry[] = [];

  constructor(private readonly driver: RaftDriver) {
    this.peers = new ScriptedPeers(driver, peerMessages);
    this.current = {
      id: this.peers.ids[0],
      term: nextInt(driver.cluster.random, 1, 8),
      log: [],
      commitIndex: 0,
    };
    this.leaders = [this.current];
  }

  run(): void {
    const { driver, peers } = this;
    for (let i = 0; i < 70; i++) driver.runOptional((random) => this.move(random));
    peers.expectCandidacy('silence');
    const term = Math.max(peers.term, this.current.term) + 1;
    const log = [...this.current.log, ...createNoOps(term, 1)];
    peers.send(appendEntries({ term, log, commitIndex: 0 }));
    const getApplied = () => driver.checker.getLastApplied(peers.node);
    for (let waitedMs = 0; waitedMs < recoveryMs && getApplied() < log.length; waitedMs += 50) {
      peers.send(appendEntries({ term, log, commitIndex: log.length }, log.length));
      driver.cluster.runFor(50);
    }
    const { title, explanation } = driver.text.notApplied(peers.node, getApplied(), log.length);
    peers.expect(0, () => getApplied() === log.length, title, explanation, [
      first('noReaction', peers.node, receives({ term, leaderCommit: log.length })),
    ]);
  }

  private move(random: RandomState): void {
    const { peers, sent } = this;
    if (peers.term > this.current.term || nextBoolean(random, 0.12)) this.changeLeader(random);
    if (nextBoolean(random, 0.2)) this.appendToLeader(random);
    if (nextBoolean(random, 0.08)) this.commit(random);
    const { id, log } = this.current;
    const { lastLogIndex, lastLogTerm } = this.driver.logOf(peers.node).getEnd();
    const prevLogIndex = Math.min(
      log.length,
      pickRandom(random, [
        lastLogIndex,
        log.length,
        nextInt(random, 0, lastLogIndex),
        nextInt(random, 0, lastLogIndex),
      ]),
    );
    const message = appendEntries(this.current, prevLogIndex, pickRandom(random, [0, 1, 2, log.length]));
    sent.push([message, id]);
    if (nextBoolean(random, 0.2)) peers.send(...pickRandom(random, sent.slice(-12)));
    else peers.send(message, id);
    if (nextBoolean(random, 0.05)) peers.restart();
    if (nextBoolean(random, 0.04) && lastLogIndex > 1)
      peers.send(requestVote(peers.term + 1, lastLogIndex - 1, lastLogTerm), pickRandom(random, peers.ids));
    // A vote request shows where the node's log ends.
    if (nextBoolean(random, 0.06)) peers.expectCandidacy('silence');
  }

  /** The new leader's log is a prefix of an earlier leader's, and contains every committed entry. */
  private changeLeader(random: RandomState): void {
    const { committed, leaders, peers } = this;
    const { log } = pickRandom(
      random,
      leaders.filter((leader) => committed.every((entry, i) => leader.log[i] === entry)).slice(-3),
    );
    this.current = {
      id: pickRandom(random, peers.ids),
      term: Math.max(peers.term, this.current.term) + 1,
      log: log.slice(0, Math.max(committed.length, log.length - nextInt(random, 0, 4))),
      commitIndex: pickRandom(random, [0, committed.length]),
    };
    leaders.push(this.current);
    if (nextBoolean(random, 0.7)) this.appendToLeader(random);
    if (nextBoolean(random, 0.25)) this.commit(random);
  }

  private appendToLeader(random: RandomState): void {
    const { term, log } = this.current;
    const { workload } = this.driver;
    for (let i = nextInt(random, 1, 3); i > 0; i--) {
      const get = { type: 'get', id: `c${term}.${log.length + 1}`, key: workload.key } as const;
      log.push({
        term,
        command: pickRandom(random, [
          null,
          null,
          get,
          { ...get, type: 'put', value: workload.nextValue() } as const,
        ]),
      });
    }
  }

  private commit(random: RandomState): void {
    const { term, log, commitIndex } = this.current;
    const index = Math.max(commitIndex, log.length - nextInt(random, 0, 2));
    if (log[index - 1]?.term !== term) return;
    this.current.commitIndex = index;
    this.committed = log.slice(0, index);
  }
}
