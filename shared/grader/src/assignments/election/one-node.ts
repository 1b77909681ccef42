/* Tests of one node against scripted peers, which send only what correct nodes could send. */

import { nextBoolean, nextInt, pickRandom, type RandomState, shuffled } from '@quorate/protocols/core';
import { getMajority } from '../common/rules.js';
import { first, last, outputs, setsTimeout, starts } from '../harness/cause.js';
import { requestsVotes, sendsHeartbeat } from './checker.js';
import type { TermMessage } from './rules.js';
import type { ScriptedPeers } from './scripted-peers.js';

/** Tests which messages reset the election timer. It observes only elections, so it also covers polled deadlines. */
export function runTimerResets<Message extends TermMessage>(peers: ScriptedPeers<Message>): void {
  const { driver, messages, ids } = peers;
  const { heartbeat, requestVote, refusals } = messages;
  peers.expectCandidacy('start');
  for (const increase of [0, 1])
    driver.runOptional(() => {
      peers.expectCandidacy('silence');
      const message = heartbeat(peers.term + increase);
      peers.expectTimerResets('heartbeat', () => peers.send(message));
    });
  driver.runOptional(() => {
    peers.waitWithoutLeader();
    peers.expectTimerResets('vote', () => peers.send(requestVote(peers.term + 1)));
  });
  const disturbances = [
    ['staleHeartbeat', heartbeat, 1],
    ['refusedVote', requestVote, 1],
    ['refusedVote', requestVote, 0],
    ...refusals.map((refusal) => ['reply', refusal, 1] as const),
  ] as const;
  for (const [situation, create, age] of disturbances)
    driver.runOptional(() => {
      peers.expectCandidacy('silence');
      // The node has voted for itself, and becomes a follower in that term or two terms later.
      peers.send(heartbeat(peers.term + 2 * age));
      const message = create(peers.term - age);
      peers.expectCandidacy(situation, () => peers.send(message, ids.at(-1)));
    });
}

/** Ends a candidacy and a leadership in every possible way, and requires a new election each time. */
export function runSteppingDown<Message extends TermMessage>(peers: ScriptedPeers<Message>): void {
  const { cluster, driver, messages } = peers;
  peers.expectCandidacy('start');
  for (const create of [messages.heartbeat, messages.requestVote, ...messages.refusals]) {
    driver.runOptional(() => {
      peers.expectCandidacy('silence');
      const { term } = peers;
      peers.send(create(term + 1));
      for (const id of peers.ids) peers.send(messages.vote(term, true), id);
      if (driver.isLeader(peers.node)) peers.restart();
      peers.expectCandidacy('silence');
    });
    deposeLeader(peers, create);
  }
  driver.runOptional(() => {
    peers.elect();
    cluster.runFor(10);
    peers.restart();
    peers.expectCandidacy('start');
  });
  for (const refusal of messages.refusals)
    driver.runOptional((random) => expectWaitAfterLeading(peers, refusal, random));
}

/**
 * Requires a deposed leader to wait before it challenges its successor. A timer that keeps running while the node
 * leads can expire early by chance, so one wait in many attempts is enough.
 */
function expectWaitAfterLeading<Message extends TermMessage>(
  peers: ScriptedPeers<Message>,
  refusal: (term: number) => Message,
  random: RandomState,
): void {
  const { cluster, driver, node } = peers;
  const text = driver.electionText;
  let hasWaited = false;
  let firstDeposedMs = Infinity;
  for (let attempt = 0; attempt < 16 && !hasWaited; attempt++) {
    peers.elect();
    cluster.runFor(nextInt(random, 900, 1_200));
    const message = refusal(peers.term + 1);
    firstDeposedMs = Math.min(firstDeposedMs, cluster.nowMs + 1);
    peers.send(message);
    hasWaited = !cluster.runUntil(70, () => peers.candidacyTerm > message.term);
  }
  peers.expect(0, () => hasWaited, text.earlyElection, text.missingResets.deposed(node), [
    first('extraElection', node, { ...requestsVotes, fromMs: firstDeposedMs }),
  ]);
}

/** Elects the node, sends it a message of a higher term, and requires it to start another election. */
export function deposeLeader<Message extends TermMessage>(
  peers: ScriptedPeers<Message>,
  create: (term: number) => Message,
): void {
  const { cluster, driver, node } = peers;
  const text = driver.electionText;
  // The short time ends before CheckQuorum acts. The long one outlasts a timer that is left from the candidacy.
  for (const durationMs of [20, 900])
    driver.runOptional(() => {
      const startMs = cluster.nowMs;
      peers.elect();
      cluster.runFor(durationMs);
      const sinceMs = cluster.nowMs - 300;
      const isActive = () => peers.lastHeartbeatMs > sinceMs || !driver.isLeader(node);
      peers.expect(2_000, isActive, text.unstable, text.silentLeader(node), [
        last('noRepeat', node, { ...sendsHeartbeat(), fromMs: startMs }),
        last('noReaction', node, outputs({ type: 'leader' })),
      ]);
      const message = create(peers.term + 1);
      peers.send(message);
      // A leader may disregard a vote request (§6).
      if (driver.isLeader(node)) peers.send(peers.messages.vote(message.term, false));
      peers.expectCandidacy('deposed');
    });
}

/** Tests that a partitioned node keeps holding elections, with a new timeout for each, and can still win. */
export function runLongOutage<Message extends TermMessage>(peers: ScriptedPeers<Message>): void {
  const { cluster, node } = peers;
  const text = peers.driver.electionText;
  const measureTimeouts = (count: number) => {
    peers.expectCandidacy('start');
    return Array.from({ length: count }, () => {
      const startMs = cluster.nowMs;
      peers.expectCandidacy('silence');
      return cluster.nowMs - startMs;
    });
  };
  const timeouts = new Set(measureTimeouts(60));
  // Fixed timeouts work if they differ by node id. Those that are sampled once can be equal on all nodes.
  for (let i = 0; i < 3 && timeouts.size === 1; i++) {
    peers.restart();
    const isFixed = measureTimeouts(1).every((timeoutMs) => timeouts.has(timeoutMs));
    peers.expect(0, () => isFixed, text.constantTimeout, text.sampledOnce(node), [
      last('timeoutChoice', node, { ...starts, ...setsTimeout }),
      last('timeoutChoice', node, starts),
    ]);
  }
  peers.elect();
}

/** Leaves the node one vote short in successive elections, with different voters, duplicates and late votes. */
export function runVoteCounting<Message extends TermMessage>(peers: ScriptedPeers<Message>): void {
  const { cluster, driver, messages } = peers;
  const ids = [...peers.ids];
  const grantCount = getMajority(cluster.nodes) - 2;
  const fallShort = () => {
    peers.expectCandidacy('silence');
    const { term } = peers;
    ids.reverse();
    for (const id of [...ids, ...ids].filter((id) => ids.indexOf(id) < grantCount))
      peers.send(messages.vote(term, true), id);
    return term;
  };
  const follow = () => peers.send(messages.heartbeat(peers.term + 1));
  const lead = () => {
    peers.elect();
    follow();
  };
  peers.expectCandidacy('start');
  for (const interrupt of [() => undefined, () => peers.restart(), follow, lead])
    driver.runOptional(() => {
      const earlierTerm = fallShort();
      interrupt();
      const term = fallShort();
      for (const id of ids) peers.send(messages.vote(earlierTerm, true), id);
      for (const id of ids.slice(grantCount)) peers.send(messages.vote(term, false), id);
    });
}

/** Sends a random series of vote requests, votes and heartbeats from nearby terms, between timeouts and restarts. */
export function runRandomVotes<Message extends TermMessage>(peers: ScriptedPeers<Message>): void {
  const { cluster, driver, ids, messages, node } = peers;
  const votes = new Map<string, string>();
  const candidacies: number[] = [];
  /** Records a peer's vote unless it has already voted, and returns whether its vote is for this candidate. */
  const vote = (voter: string, term: number, candidate: string): boolean => {
    const key = `${voter}/${term}`;
    if (!votes.has(key)) votes.set(key, candidate);
    return votes.get(key) === candidate;
  };
  const sampleTerm = (random: RandomState) =>
    Math.max(1, peers.term + pickRandom(random, [-2, -1, 0, 0, 0, 0, 0, 1, 1, 7, 90]));
  const requestVote = (random: RandomState) => {
    const [from, term] = [pickRandom(random, ids), sampleTerm(random)];
    if (vote(from, term, from)) peers.send(messages.requestVote(term), from);
  };
  const sendHeartbeat = (random: RandomState) => {
    const term = sampleTerm(random);
    const from = ids.find((id) => votes.get(`${id}/${term}`) === id) ?? pickRandom(random, ids);
    let needed = getMajority(cluster.nodes);
    for (const id of new Set([from, ...ids])) if (needed > 0 && vote(id, term, from)) needed -= 1;
    if (needed === 0 && vote(from, term, from)) peers.send(messages.heartbeat(term), from);
  };
  const reply = (random: RandomState) => {
    const term = candidacies.at(pickRandom(random, [-1, -1, -1, -2, -3]));
    if (term === undefined) return;
    for (const from of shuffled(random, ids).slice(0, nextInt(random, 1, ids.length))) {
      vote(from, term, nextBoolean(random, 0.7) ? node : from);
      const message = messages.vote(term, vote(from, term, node));
      for (let copies = nextInt(random, 1, 2); copies > 0; copies--) peers.send(message, from);
    }
  };
  const refuse = () => peers.send(messages.vote(peers.term + 1, false));
  const timeOut = (random: RandomState) => {
    if (driver.isLeader(node)) refuse();
    if (nextBoolean(random, 0.15)) peers.waitWithoutLeader();
    else peers.expectCandidacy('silence');
    candidacies.push(peers.candidacyTerm);
  };
  const frequent = [requestVote, requestVote, reply, timeOut];
  const moves = [...frequent, ...frequent, sendHeartbeat, sendHeartbeat, refuse, () => peers.restart()];
  peers.expectCandidacy('start');
  for (let i = 0; i < 60; i++) driver.runOptional((random) => pickRandom(random, moves)(random));
  refuse();
  peers.elect();
}

/** Tests that a node keeps its vote, for itself or for a peer, whatever happens before a rival's request arrives. */
export function runTwoCandidates<Message extends TermMessage>(peers: ScriptedPeers<Message>): void {
  const { driver, ids, messages } = peers;
  const interruptions = [
    () => undefined,
    () => peers.restart(),
    (term: number) => peers.send(messages.heartbeat(term)),
    (term: number) => peers.send(messages.requestVote(term - 1), ids[1]),
    (term: number) => peers.send(messages.vote(term, false)),
  ];
  peers.expectCandidacy('start');
  for (const interrupt of interruptions)
    for (const first of ['peer', 'peer in a known term', 'itself'])
      driver.runOptional(() => {
        peers.waitWithoutLeader();
        const term = first === 'itself' ? peers.term : peers.term + 1;
        if (first === 'peer in a known term') peers.send(messages.vote(term, false));
        peers.send(messages.requestVote(term));
        interrupt(term);
        for (let copies = 2; copies > 0; copies--) peers.send(messages.requestVote(term), ids.at(-1));
      });
  // A leader keeps its vote too, even if it steps down for lack of replies.
  driver.runOptional(() => {
    peers.elect();
    const request = messages.requestVote(peers.term);
    for (let i = 0; i < 15; i++) {
      peers.send(request);
      peers.cluster.runFor(100);
    }
  });
}
