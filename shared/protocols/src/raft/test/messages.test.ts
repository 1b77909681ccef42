import { describe, expect, it } from 'vitest';
import { decodeValue, encodeValue } from '../../encoding/index.js';
import { parseMessage, type RaftMessage } from '../messages.js';
import { defaultOptions, parseOptions } from '../options.js';
import { describeRaftMessage as describeMessage, raft } from '../protocol.js';
import { commandEntry } from './index.js';

const messages: readonly RaftMessage[] = [
  { type: 'requestPreVote', term: 1, lastLogIndex: 2, lastLogTerm: 1 },
  { type: 'requestPreVoteResponse', term: 1, requestTerm: 1, voteGranted: true },
  { type: 'requestVote', term: 2, lastLogIndex: 2, lastLogTerm: 1, leadershipTransfer: false },
  { type: 'requestVoteResponse', term: 2, voteGranted: false },
  {
    type: 'appendEntries',
    term: 2,
    prevLogIndex: 2,
    prevLogTerm: 1,
    entries: [
      { term: 2, kind: 'noop' },
      commandEntry(2),
      { term: 2, kind: 'configuration', configuration: { voters: ['a'], incoming: null, learners: [] } },
    ],
    leaderCommit: 1,
    round: 4,
  },
  { type: 'appendEntriesResponse', success: true, term: 2, matchIndex: 4, round: 4 },
  {
    type: 'appendEntriesResponse',
    success: false,
    term: 2,
    prevLogIndex: 2,
    conflictTerm: null,
    conflictIndex: 1,
    round: 4,
  },
  {
    type: 'installSnapshot',
    term: 2,
    lastIncludedIndex: 9,
    lastIncludedTerm: 2,
    configuration: {
      term: 1,
      index: 7,
      configuration: { voters: ['a', 'b'], incoming: ['b', 'c'], learners: ['d'] },
    },
  },
  { type: 'installSnapshotResponse', term: 2, matchIndex: 9 },
  {
    type: 'clientRequests',
    client: 'z',
    hops: 1,
    configuration: { term: 1, index: 7 },
    requests: [{ request: 1, mode: 'write', body: Uint8Array.of(1) }],
  },
  {
    type: 'clientResponses',
    applied: 0,
    leader: 'a',
    responses: [
      { request: 1, status: 'ok', result: Uint8Array.of(2) },
      { request: 2, status: 'retry' },
      { request: 3, status: 'refused', reason: 'change-in-progress' },
    ],
  },
  { type: 'timeoutNow', term: 2 },
  {
    type: 'controlRequest',
    client: 'z',
    hops: 0,
    configuration: { term: 1, index: 7 },
    request: 4,
    action: { kind: 'reconfigure', voters: ['b', 'c'] },
  },
  {
    type: 'controlRequest',
    client: 'z',
    hops: 1,
    configuration: { term: 1, index: 7 },
    request: 5,
    action: { kind: 'transferLeadership', to: 'b' },
  },
  { type: 'clusterServers', configuration: { term: 1, index: 7 }, servers: ['a', 'b', 'c'] },
];

describe('Raft messages', () => {
  it.each(messages.map((message) => [message.type, message] as const))(
    '%s is unchanged by encoding and parsing',
    (_type, message) => {
      expect(parseMessage(decodeValue(encodeValue(message)))).toEqual(message);
    },
  );

  it.each([
    ['nothing', null],
    ['an unknown type', { type: 'appendLog', term: 1 }],
    ['an inherited property name as the type', { type: 'constructor' }],
    ['a missing field', { type: 'requestVote', term: 1, lastLogIndex: 1 }],
    ['a duplicate voter', { ...messages[12], action: { kind: 'reconfigure', voters: ['a', 'a'] } }],
    ['no voters', { ...messages[12], action: { kind: 'reconfigure', voters: [] } }],
    ['an extra field', { ...messages[2], candidateId: 'b' }],
    ['an entry from a future term', { ...messages[4], entries: [commandEntry(3)] }],
    ['a snapshot from a future term', { ...messages[7], lastIncludedTerm: 3 }],
    ['a negative term', { ...messages[2], term: -1 }],
    ['a fraction', { ...messages[2], term: 1.5 }],
    ['a match index on a rejection', { ...messages[6], matchIndex: 3 }],
    ['an unknown kind of entry', { ...messages[4], entries: [{ term: 1, kind: 'strange' }] }],
    ['too many entries', { ...messages[4], entries: Array.from({ length: 4_097 }, () => commandEntry(1)) }],
    [
      'an oversized command',
      { ...messages[4], entries: [{ term: 1, kind: 'command', command: new Uint8Array(300_000) }] },
    ],
    ['an empty request list', { ...messages[9], requests: [] }],
    ['too many hops', { ...messages[9], hops: 3 }],
  ])('rejects %s with an InvalidMessageError', (_what, body) => {
    expect(() => parseMessage(body)).toThrow(expect.objectContaining({ name: 'InvalidMessageError' }));
  });

  it('are displayed under their names from the Raft paper', () => {
    expect(messages.map((message) => describeMessage(message).kind)).toEqual([
      'RequestPreVote',
      'RequestPreVoteResponse',
      'RequestVote',
      'RequestVoteResponse',
      'AppendEntries',
      'AppendEntriesResponse',
      'AppendEntriesResponse',
      'InstallSnapshot',
      'InstallSnapshotResponse',
      'ClientRequests',
      'ClientResponses',
      'TimeoutNow',
      'ControlRequest',
      'ControlRequest',
      'ClusterServers',
    ]);
    expect(messages.map((message) => describeMessage(message).answer)).toEqual([
      undefined,
      'yes',
      undefined,
      'no',
      undefined,
      'yes',
      'no',
      undefined,
      undefined,
      undefined,
      'yes',
      undefined,
      undefined,
      undefined,
      undefined,
    ]);
    expect(messages.map((message) => describeMessage(message).entries)).toEqual([
      0, 0, 0, 0, 3, 0, 0, 0, 0, 1, 0, 0, 0, 0, 0,
    ]);
  });

  it('contain no signatures', () => {
    expect(raft.signed).toBeUndefined();
  });
});

describe('Raft option parsing', () => {
  it('fills in defaults for omitted options', () => {
    expect(parseOptions(undefined)).toEqual(defaultOptions);
    expect(parseOptions({ heartbeatMs: 20 })).toEqual({ ...defaultOptions, heartbeatMs: 20 });
  });

  it.each([
    [{ heartBeat: 1 }, /has no option "heartBeat"/],
    [{ heartbeatMs: '50' }, /heartbeatMs must be a whole number from 5/],
    [{ heartbeatMs: 1.5 }, /heartbeatMs must be a whole number/],
    [{ electionTimeoutMaxMs: 9_000_000 }, /electionTimeoutMaxMs must be a whole number from 10 to 60000/],
    [{ electionTimeoutMinMs: 301 }, /electionTimeoutMinMs must not be above electionTimeoutMaxMs/],
    [{ heartbeatMs: 76 }, /heartbeatMs must be at most half of electionTimeoutMinMs/],
    [{ retryMinMs: 3_000 }, /retryMinMs must not be above retryMaxMs/],
    [{ preVote: 1 }, /preVote must be true or false/],
    [[], /Options must be an object/],
  ])('rejects %j with an explanatory error', (given, message) => {
    expect(() => parseOptions(given)).toThrow(message);
    expect(() => parseOptions(given)).toThrow(expect.objectContaining({ name: 'OptionsError' }));
  });
});
