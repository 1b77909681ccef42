import {
  type Epoch,
  hasChangedQuorum,
  type Index,
  type NodeId,
  type Observation,
  type QuorumSizes,
  type SafetyRule,
} from '@quorate/protocols/core';
import { isProtocolName } from '@quorate/protocols/manifest';
import {
  type DurableState,
  getLog,
  type Situation,
  type SituationNode,
  situationLimits,
} from './situation.js';

/** What a page knows about a run, at one moment. */
export type ObservedRun = {
  readonly protocol: string;
  readonly question: string | null;
  readonly disabledRules: readonly SafetyRule[];
  readonly quorumSizes?: QuorumSizes;
  /** The voters. A crashed one has its last observation, and an unknown one has none. */
  readonly voters: readonly (Omit<SituationNode, 'state'> & {
    readonly id: NodeId;
    readonly observation: Observation | null;
  })[];
  /** Returns the text of an entry's command, or null if it has none or the page does not know it. */
  readonly findValue: (index: Index, epoch: Epoch) => string | null;
  readonly isCut: (from: NodeId, to: NodeId) => boolean;
};

/** Why a run cannot be written as a situation. `too-large` means beyond `situationLimits`. */
export type CaptureObstacle = 'protocol' | 'unknown-node' | 'snapshot' | 'membership-change' | 'too-large';

/**
 * Returns a run's durable state as a situation, counting the writes in progress as complete. Only Raft, Paxos and ZAB
 * have a state in it. An entry without a command, such as a no-op, becomes an entry without a value.
 */
export function captureSituation(run: ObservedRun): Situation | CaptureObstacle {
  const { protocol, question, disabledRules, quorumSizes = {}, voters } = run;
  if (!isProtocolName(protocol)) return 'protocol';
  if (voters.length > situationLimits.nodes) return 'too-large';
  const ids = voters.map(({ id }) => id);
  const nodes: SituationNode[] = [];
  for (const { id, name, isCrashed, byzantine, observation } of voters) {
    const state = captureState(protocol, observation, id, ids);
    if (typeof state === 'string') return state;
    const taken = nodes.map((node) => node.name);
    nodes.push({ name: chooseName(name, taken), isCrashed, byzantine, state });
  }
  const values = captureValues(nodes, run.findValue);
  return {
    protocol,
    question,
    choices: [],
    nodes,
    values,
    partition: findPartition(ids, run),
    disabledRules,
    ...(hasChangedQuorum(quorumSizes) && { quorumSizes }),
  };
}

function captureState(
  protocol: string,
  observation: Observation | null,
  self: NodeId,
  ids: readonly NodeId[],
): DurableState | CaptureObstacle | null {
  if (protocol !== 'raft' && protocol !== 'paxos' && protocol !== 'zab') return null;
  if (observation === null) return 'unknown-node';
  const {
    detail,
    epoch,
    firstIndex,
    lastIndex,
    logEpochs,
    voters = ids,
    incoming,
    learners = [],
  } = observation;
  if (firstIndex > 1 && protocol !== 'paxos') return 'snapshot';
  const hasSameVoters = voters.length === ids.length && voters.every((id) => ids.includes(id));
  if (!hasSameVoters || incoming !== undefined || learners.length > 0) return 'membership-change';
  if (lastIndex > situationLimits.entriesPerLog || epoch > situationLimits.epoch) return 'too-large';
  if (protocol === 'paxos') {
    const { promised, accepted: ballot, acceptedValue } = detail;
    // A situation cannot express a node that only proposes.
    if (typeof promised !== 'number' || typeof ballot !== 'number') return 'protocol';
    const value = clip(String(acceptedValue), situationLimits.valueLength) || '""';
    return { kind: 'paxos', promised, accepted: ballot === 0 ? null : { ballot, value } };
  }
  const log = Array.from(
    { length: lastIndex },
    (_, i) => logEpochs.findLast(([first]) => first <= i + 1)?.[1] ?? 1,
  );
  const { currentEpoch, votedFor: vote } = detail;
  if (protocol === 'zab')
    return { kind: 'zab', acceptedEpoch: epoch, currentEpoch: Number(currentEpoch), log };
  if (typeof vote !== 'string') return { kind: 'raft', term: epoch, votedFor: null, log };
  // A vote for a server that has since been removed stays spent.
  const votedFor = ids.indexOf(ids.includes(vote) ? vote : self);
  return { kind: 'raft', term: epoch, votedFor, log };
}

function captureValues(
  nodes: readonly SituationNode[],
  findValue: ObservedRun['findValue'],
): Situation['values'] {
  const values = new Map<string, Situation['values'][number]>();
  for (const { state } of nodes) {
    for (const [i, epoch] of getLog(state).entries()) {
      const value = clip(findValue(i + 1, epoch) ?? '', situationLimits.valueLength);
      if (value !== '') values.set(`${i}/${epoch}`, { index: i + 1, epoch, value });
    }
  }
  return [...values.values()].sort((a, b) => a.index - b.index || a.epoch - b.epoch);
}

/** Returns the sides between which every link is cut in both directions. Other cuts are left out. */
function findPartition(ids: readonly NodeId[], { isCut }: ObservedRun): Situation['partition'] {
  let sides: NodeId[][] = [];
  for (const id of ids) {
    const linked = sides.filter((side) => side.some((other) => !isCut(id, other) || !isCut(other, id)));
    sides = [...sides.filter((side) => !linked.includes(side)), [...linked.flat(), id]];
  }
  const lines = sides.map((side) => [...ids.keys()].filter((line) => side.includes(ids[line] ?? '')));
  return lines.length > 1 ? lines.sort(([a = 0], [b = 0]) => a - b) : [];
}

/** People may share a name, but a situation's lines may not. */
function chooseName(name: string, taken: readonly string[]): string {
  let chosen = clip(name, situationLimits.nameLength);
  for (let count = 2; chosen === '' || taken.includes(chosen); count++)
    chosen = `${clip(name, situationLimits.nameLength - 2)} ${count}`.trim();
  return chosen;
}

/** Shortens text without splitting a surrogate pair. */
function clip(text: string, maxLength: number): string {
  return text
    .slice(0, maxLength)
    .replace(/[\uD800-\uDBFF]$/, '')
    .trim();
}
