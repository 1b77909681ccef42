import { encodeTestPayload, ProcessHarness } from '../../../testing/index.js';
import { type DiskContents, type Effect, type Epoch, emptyDisk, type WriteId } from '../../core/index.js';
import type { LogEntry } from '../log.js';
import type { RaftMessage } from '../messages.js';
import { parseOptions, type RaftOptions } from '../options.js';
import { raftServer } from '../raft.js';
import type { RaftState } from '../state.js';

type RaftEffect = Effect<RaftMessage>;

/** The time at which steps happen in single-server tests, in ms. */
export const testNowMs = 10_000;

/** Options without random timeouts, so that tests can assert a step's exact effects. */
export const deterministicOptions: Partial<RaftOptions> = {
  electionTimeoutMinMs: 150,
  electionTimeoutMaxMs: 150,
  commitNoticeMs: 0,
  // Every term then starts with an entry, whatever a test has put in the log.
  leaderNoOp: 'always',
};

export function commandEntry(term: Epoch, text = `${term}`): LogEntry {
  return { term, kind: 'command', command: encodeTestPayload(text) };
}

/**
 * The Raft server `a` under test. Its clock stays at `testNowMs`, and a test passes the time of any event that
 * happens earlier or later.
 */
export class TestServer extends ProcessHarness<RaftState, RaftMessage> {
  constructor(voters: readonly string[], options: Partial<RaftOptions>) {
    super(raftServer, {
      voters,
      options: parseOptions({ ...deterministicOptions, ...options }),
      clock: { nowMs: testNowMs },
    });
  }

  override deliver(from: string, message: RaftMessage, now = testNowMs): RaftEffect[] {
    return this.step({ type: 'deliver', now, from, message });
  }

  fireAt(timer: string, now: number): RaftEffect[] {
    return this.step({ type: 'timeout', now, timer });
  }

  /** Reports one write as durable, so that a test can leave later writes pending. */
  completeWrite(write: WriteId, now = testNowMs): RaftEffect[] {
    return this.step({ type: 'persisted', now, write });
  }
}

/**
 * Creates server `a`, by default one of five voters, restarted from a disk with the given term, vote and log.
 */
export function createServer(
  stored: {
    readonly currentTerm?: Epoch;
    readonly votedFor?: string | null;
    readonly terms?: readonly Epoch[];
    readonly voters?: readonly string[];
  } = {},
  options: Partial<RaftOptions> = {},
): TestServer {
  const { currentTerm = 0, votedFor = null, terms = [], voters = ['a', 'b', 'c', 'd', 'e'] } = stored;
  const server = new TestServer(voters, options);
  const disk: DiskContents = {
    ...emptyDisk,
    values: currentTerm > 0 ? { hardState: { currentTerm, votedFor } } : {},
    log: terms.map((term, i) => ({ index: i + 1, value: commandEntry(term) })),
  };
  server.step({ type: 'start', now: testNowMs - 1_000, disk });
  return server;
}

/**
 * Makes the server win the election for the next term, and completes the disk write of the no-op entry that
 * it appends as leader.
 */
export function electAsLeader(server: TestServer): TestServer {
  server.fire('election');
  for (const from of ['b', 'c']) {
    const { currentTerm: term } = server.state;
    server.deliver(from, { type: 'requestPreVoteResponse', term, requestTerm: term, voteGranted: true });
  }
  server.completeWrite(server.state.durability.lastWrite);
  for (const from of ['b', 'c']) {
    server.deliver(from, { type: 'requestVoteResponse', term: server.state.currentTerm, voteGranted: true });
  }
  server.completeWrite(server.state.durability.lastWrite);
  return server;
}

/**
 * Filters out the effects that most tests ignore: diagnostic events, and notifications that inform the local
 * client who the leader is.
 */
export function getNonDiagnosticEffects(effects: readonly RaftEffect[]): RaftEffect[] {
  return effects.filter((effect) => effect.type !== 'note' && !isLeaderNotification(effect));
}

function isLeaderNotification(effect: RaftEffect): boolean {
  return (
    effect.type === 'send' &&
    effect.message.type === 'clientResponses' &&
    effect.message.responses.length === 0
  );
}

export function getTraceNotes(
  effects: readonly RaftEffect[],
): { readonly code: string; readonly data: object }[] {
  return effects.flatMap((effect) =>
    effect.type === 'note' ? [{ code: effect.code, data: effect.data }] : [],
  );
}

export function getSentMessages(
  effects: readonly RaftEffect[],
): { readonly to: string; readonly message: RaftMessage }[] {
  return getNonDiagnosticEffects(effects).flatMap((effect) =>
    effect.type === 'send' ? [{ to: effect.to, message: effect.message }] : [],
  );
}
