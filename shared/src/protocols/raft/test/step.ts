import {
  type DiskContents,
  type Effect,
  type Epoch,
  emptyDisk,
  type ProcessEvent,
} from '../../../core/index.js';
import type { LogEntry } from '../log.js';
import type { RaftMessage } from '../messages.js';
import { parseOptions, type RaftOptions } from '../options.js';
import { raftServer } from '../raft.js';
import type { RaftState } from '../state.js';

type RaftEvent = ProcessEvent<RaftMessage>;
type RaftEffect = Effect<RaftMessage>;

/** The time at which steps happen in single-server tests, in ms. */
export const testNowMs = 10_000;

/** Options without random timeouts, so that tests can assert a step's exact effects. */
export const deterministicOptions: Partial<RaftOptions> = {
  electionTimeoutMinMs: 150,
  electionTimeoutMaxMs: 150,
  commitNoticeMs: 0,
};

export function commandEntry(term: Epoch, text = `${term}`): LogEntry {
  return { term, kind: 'command', command: Uint8Array.from(text, (letter) => letter.charCodeAt(0)) };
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
): RaftState {
  const { currentTerm = 0, votedFor = null, terms = [], voters = ['a', 'b', 'c', 'd', 'e'] } = stored;
  const state = raftServer.create({
    self: 'a',
    run: 'run',
    voters,
    options: parseOptions({ ...deterministicOptions, ...options }),
    seed: 1,
  });
  const disk: DiskContents = {
    ...emptyDisk,
    values: currentTerm > 0 ? { hardState: { currentTerm, votedFor } } : {},
    log: terms.map((term, i) => ({ index: i + 1, value: commandEntry(term) })),
  };
  raftServer.step(state, { type: 'start', now: testNowMs - 1_000, disk });
  return state;
}

/** Feeds one event to a Raft server and returns its effects. */
export function handleRaftEvent(state: RaftState, event: RaftEvent): RaftEffect[] {
  return raftServer.step(state, event);
}

export function deliver(state: RaftState, from: string, message: RaftMessage, now = testNowMs): RaftEffect[] {
  return handleRaftEvent(state, { type: 'deliver', now, from, message });
}

export function fireTimer(state: RaftState, timer: string, now = testNowMs): RaftEffect[] {
  return handleRaftEvent(state, { type: 'timeout', now, timer });
}

export function completeWrite(state: RaftState, write: number, now = testNowMs): RaftEffect[] {
  return handleRaftEvent(state, { type: 'persisted', now, write });
}

/**
 * Makes the server win the election for the next term, and completes the disk write of the no-op entry that
 * it appends as leader.
 */
export function electAsLeader(state: RaftState): RaftState {
  fireTimer(state, 'election');
  for (const from of ['b', 'c']) {
    const { currentTerm: term } = state;
    deliver(state, from, { type: 'requestPreVoteResponse', term, requestTerm: term, voteGranted: true });
  }
  completeWrite(state, state.durability.lastWrite);
  for (const from of ['b', 'c']) {
    deliver(state, from, { type: 'requestVoteResponse', term: state.currentTerm, voteGranted: true });
  }
  completeWrite(state, state.durability.lastWrite);
  return state;
}

/**
 * Filters out the effects that most tests ignore: diagnostic events, and notifications that tell the local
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
