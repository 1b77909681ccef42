import { describe, expect, it } from 'vitest';
import { loadCorpus, readMistake } from '../../corpus/corpus.js';
import { describeEvent, getFocusIndex } from './harness/describe.js';
import type { Failure } from './harness/types.js';
import { assignmentsText } from './languages.js';
import { createTester } from './test/assignment-suite.js';

/**
 * For each check of a count or a deadline, a mistake from the corpus and what its failure selects: the event, the
 * reason, and the method on the line that is blamed. `violation` means that the step itself exceeds a limit.
 */
const selections: Record<string, Record<string, string>> = {
  ping: {
    'ignoring a ping to itself': "1 ms, n3 receives a client's ping request: noReaction",
    'a missing Pong': '23 ms, n1 receives Ping from n2: noReaction',
    'giving up after a timeout': '600025 ms, n1 receives Pong from n2: noReaction',
  },
  'reliable-broadcast': {
    'delivery without communication': "3 ms, n2 receives a client's broadcast request: noReaction",
    'no relaying': '10 ms, n3 receives Data from n2: noReaction',
    'ids in one string': '6 ms, n1 receives Data from n2: noReaction',
    'unacknowledged copies that are not saved': '1102 ms, n2 restarts: noReaction',
    'acknowledging only the first copy': '23 ms, n2 receives Data from n1: noReaction',
    'no retransmission': "1 ms, n2 receives a client's broadcast request: noRepeat",
    'retransmitting every 10 ms': "30 ms, n2's retransmit timer fires: extraMessage at send",
    'relaying every copy': '23 ms, n2 receives Data from n1: extraMessage at broadcast',
    'ignoring acknowledgements': "100 ms, n2's retransmit timer fires: extraMessage at send",
  },
  gossip: {
    'storing relayed items without delivering them': '5 ms, n2 receives Gossip from n3: noReaction',
    'comparing only the size of a digest': '3030 ms, n2 receives Digest from n5: noReaction',
    'no digest without items': '0 ms, n22 starts: noTimeout',
    'no digests after a minute': "59029 ms, n22's tick timer fires: noRepeat",
    'digests to a fixed peer': "60334 ms, n4's pull timer fires: peerChoice at send",
    'batches that wait too long': '5623 ms, n21 receives Gossip from n12: lateDelivery',
    'pushing to every peer': "2660 ms, n15's push timer fires: violation at send",
  },
  election: {
    'a leader whose election timer keeps running':
      "430 ms, n1's election timer fires: extraElection at broadcast",
    'a follower that ignores heartbeats': "455 ms, n2's election timer fires: extraElection at broadcast",
    'a single heartbeat': '187 ms, n1 receives RequestVoteReply from n2: noHeartbeat',
    'a fixed timeout': "200 ms, n1's election timer fires: timeoutChoice at setTimer",
    'vote requests that are never answered': '182 ms, n2 receives RequestVote from n1: noReaction',
    'a candidate that does not count itself': '1458 ms, n2 receives RequestVoteReply from n1: noReaction',
    'a candidate that never retries': "625 ms, n1's election timer fires: noTimeout",
    'only one follower gets heartbeats after a while': "15080 ms, n3's heartbeat timer fires: noRepeat",
    'ticker: a leader that stops ticking when it is deposed':
      '5613 ms, n2 receives RequestVoteReply from n1: noTimeout',
    'an outdated heartbeat that resets the election timer':
      '5649 ms, n5 receives Heartbeat from n4: extraReset at setTimer',
    'ticker: a refused vote that moves the deadline': '6082 ms, n5 receives RequestVote from n4: extraReset',
    'ticker: a granted vote that does not move the deadline':
      "4540 ms, n5's election timer fires: extraElection at broadcast",
    'ticker: a deposed leader that keeps its deadline':
      "8562 ms, n2's election timer fires: extraElection at broadcast",
    'ticker: a candidate that gives up at a refusal':
      '852 ms, n2 receives RequestVoteReply from n3: noReaction',
    'a timeout that is chosen once': '10248 ms, n2 restarts: timeoutChoice at setTimer',
  },
  paxos: {
    'a saved ballot that is never resumed': "5027 ms, n2 receives a client's propose request: noReaction",
    'ignoring Decided': '75 ms, n2 receives Decided from n1: noReaction',
    'no announcement': '60 ms, n1 receives Accepted from n2: noReaction',
    'no retry': "454 ms, n1 receives a client's propose request: noAnswer",
    'waiting for every acceptor': '43 ms, n1 receives Promise from n3: noReaction',
    'giving up after 600 ballots': "133972 ms, n1's retry timer fires: noAnswer",
    'unlimited backoff': "594383 ms, n1's abandon timer fires: timeoutChoice at setTimer",
    'a fixed timeout': "0 ms, n1 receives a client's propose request: timeoutChoice at setTimer",
    'silence after a decision': '202 ms, n2 receives Prepare from n3: noReaction',
  },
  raft: {
    'classes: CheckQuorum that leaves no timer': "1580 ms, n2's heartbeat timer fires: noRepeat",
    'ticker: a matchIndex that starts at the end of the log':
      '485 ms, n1 receives AppendEntries from n2: messageLoop at send',
    'a leader that does not back up': '573 ms, n2 receives AppendEntriesReply from n1: noReaction',
    'a commit that does not count the leader': '295 ms, n2 receives AppendEntriesReply from n1: noReaction',
    'classes: a pipeline that is never rewound': '413 ms, n1 receives AppendEntriesReply from n2: noReaction',
    'classes: one waiting read at a time': "955 ms, n2 receives a client's get request: noReaction",
    'a follower that ignores clients': "160 ms, n1 receives a client's get request: noReaction",
    'a follower that ignores leaderCommit in heartbeats':
      '995 ms, n1 receives AppendEntries from n2: noReaction',
    'a leader that never sends its commit index':
      '934 ms, n2 receives AppendEntriesReply from n1: noReaction',
    'a follower that never applies entries': '439 ms, n4 receives AppendEntries from n1: noReaction',
  },
  bracha: {
    'no amplification': '39 ms, n3 receives Ready from n1: noReaction',
    'not counting its own Ready': '160 ms, n1 receives Ready from n2: noReaction',
    'identifying a broadcast only by its id': '1009 ms, n1 receives Initial from n2: noReaction',
    'an Initial that reaches no peer': "2 ms, n1 receives a client's broadcast request: partialSend at send",
    'messages that skip the last peer': "7 ms, n2 receives a client's broadcast request: partialSend at send",
    'banning a peer for a duplicate': '44 ms, n4 receives Ready from n3: noReaction',
    'dropping the broadcasts of a banned origin': '17 ms, n3 receives Echo from n5: noReaction',
  },
  pbft: {
    'a submit that is ignored': "1 ms, n1 receives a client's submit request: noReaction",
    'requests go only to the primary': "1 ms, n1 receives a client's submit request: partialSend at send",
    'waiting requests are not ordered': '105 ms, n1 receives ViewChange from n4: noReaction',
    'a key that joins view and number without a separator':
      '17 ms, n3 receives PrePrepare from n4: noReaction',
    'early votes are dropped': '56 ms, n2 receives Prepare from n4: noReaction',
    'execution stops after a gap': '72 ms, n1 receives Prepare from n4: noReaction',
    'joining only a quorum': '55 ms, n1 receives ViewChange from n3: noReaction',
    'a primary that sends no NewView': '105 ms, n1 receives ViewChange from n4: noReaction',
    'the log survives a view change': '14 ms, n2 receives NewView from n3: noReaction',
    'no timer': "950 ms, n3 receives a client's submit request: noTimeout",
    'any request restarts the timer': '2724 ms, n2 receives Request from n4: extraReset at setTimer',
    'a proposal stops the timer': '2725 ms, n2 receives PrePrepare from n1: stoppedTimer at clearTimer',
    'no timer during a view change': '3 ms, n1 receives ViewChange from n5: noTimeout',
    'a constant timeout': '2013 ms, n1 receives NewView from n4: timeoutChoice at setTimer',
    'linear backoff': '2009 ms, n1 receives Request from n2: timeoutChoice at setTimer',
  },
};

const countEvents = ({ omittedEventCount, events, omittedLaterCount }: Failure) =>
  omittedEventCount + events.length + omittedLaterCount;

describe.each(Object.entries(selections))('a failure of %s', (id, expected) => {
  it.each(Object.entries(expected))('selects the cause of %s', async (name, selection) => {
    const corpus = await loadCorpus(id);
    const mistake = corpus.mistakes[name];
    if (mistake === undefined) throw new RangeError(`the corpus has no mistake "${name}"`);
    const source = readMistake(id, corpus, mistake);
    const { tester, findFailure } = await createTester(id, source);
    const found = await findFailure(mistake.test);
    const failure = found && (await tester.replay(found.spec)).failure;
    const event = failure?.events[getFocusIndex(failure)];
    if (!failure || !event) throw new Error('expected a recorded failure');
    expect(failure.violation).toMatchObject({ explanation: found?.violation.explanation });
    expect(countEvents(failure)).toBe(found && countEvents(found));
    const method = source
      .split('\n')
      [(failure.violation.line ?? 0) - 1]?.match(/node\.(send|broadcast|\w+Timer)/)?.[1];
    const blame = failure.violation.line === undefined ? '' : ` at ${method}`;
    const description = describeEvent(event, assignmentsText.en.harness);
    expect(`${event.timeMs} ms, ${description}: ${failure.cause?.reason ?? 'violation'}${blame}`).toBe(
      selection,
    );
  });
});
