import {
  type NodeId,
  type Observation,
  readRuleChanges,
  type SequenceNumberProgress,
} from '@quorate/protocols/core';
import { requestKnownNote } from '@quorate/runtime/faults';
import type { TraceEvent } from '@quorate/runtime/trace';
import type { Stores } from '../../stores/index.js';
import { listKnownPlayers, listTurns } from './players.js';

/** The protocol's own events abbreviate digests. */
const tracedDigestLength = 8;

/** A request that a player's node has received. */
export type KnownRequest = {
  readonly digest: string;
  readonly value: string;
  readonly client: NodeId;
  readonly knownAt: NodeId;
};

/** What a replica has reported about one sequence number. */
export type SlotReport = SequenceNumberProgress & { readonly node: NodeId; readonly quorum: number };

/** What this page knows about a PBFT run in which nodes are played by hand. */
export type Table = {
  readonly voters: readonly NodeId[];
  readonly byzantine: readonly NodeId[];
  /** The Byzantine nodes that are played by hand. */
  readonly players: readonly NodeId[];
  /** The voters that are running, whether correct or not. */
  readonly up: readonly NodeId[];
  /** The latest state of each running replica. */
  readonly states: ReadonlyMap<NodeId, Observation>;
  /** The view of most correct replicas, and whether one of them has accepted its NEW-VIEW. */
  readonly view: number;
  readonly hasViewStarted: boolean;
  /** The first sequence number that no correct replica has executed. */
  readonly nextSequence: number;
  readonly hasCommitPhase: boolean;
  /** Each replica's latest report about a sequence number in a view, and its first after executing it. */
  readonly reports: readonly SlotReport[];
  readonly executions: readonly SlotReport[];
  /** Oldest first. */
  readonly requests: readonly KnownRequest[];
  readonly turns: ReturnType<typeof listTurns>;
  /** The delivered messages whose receivers have given a reason. */
  readonly decisions: readonly Extract<TraceEvent, { type: 'delivered' }>[];
  /** Returns the text of the request with this digest or its abbreviation, if any node has reported it. */
  findValue(digest: string): string | undefined;
};

export function readTable({ cluster, roster }: Stores<'cluster' | 'roster'>): Table {
  const { run, voters, options } = cluster.readStatus();
  const byzantine = [
    ...new Set(cluster.byzantineNodes.value.flatMap(({ node, ended }) => (ended ? [] : node))),
  ];
  const up = voters.filter((node) => roster.isUp(node));
  const nodes = cluster.readNodes(run);
  const states = new Map(
    up.flatMap((node) => {
      const observation = nodes.get(node)?.observation;
      return observation ? [[node, observation] as const] : [];
    }),
  );
  const correct = [...states].flatMap(([node, state]) => (byzantine.includes(node) ? [] : state));
  const views = (correct.length > 0 ? correct : [...states.values()]).map(({ epoch }) => epoch);
  const view = views.sort((a, b) => a - b)[Math.floor(views.length / 2)] ?? 0;
  return {
    voters,
    byzantine,
    players: listKnownPlayers(cluster),
    up,
    states,
    view,
    hasViewStarted: view === 0 || correct.some(({ epoch, leader }) => epoch === view && leader !== null),
    nextSequence: 1 + Math.max(0, ...correct.map(({ slots }) => slots?.executed ?? 0)),
    hasCommitPhase: !readRuleChanges(options).disabledRules.includes('commit-phase'),
    turns: listTurns(cluster),
    ...readEvents(cluster.trace().filter((event) => event.run === run)),
  };
}

function readEvents(
  events: readonly TraceEvent[],
): Pick<Table, 'reports' | 'executions' | 'requests' | 'decisions' | 'findValue'> {
  const [reports, executions] = [new Map<string, SlotReport>(), new Map<string, SlotReport>()];
  const [requests, values] = [new Map<string, KnownRequest>(), new Map<string, string>()];
  const decisions: Table['decisions'][number][] = [];
  for (const event of events) {
    const { node } = event;
    if (event.type === 'delivered' && event.reasons !== undefined) decisions.push(event);
    if (event.type === 'proposed' && event.entries[0]) values.set(event.digest, event.entries[0][1]);
    if (event.type === 'note' && event.code === requestKnownNote) {
      const [digest = '', value = '', client = ''] = ['digest', 'value', 'client'].map((key) =>
        String(event.data[key]),
      );
      requests.set(`${node} ${digest}`, { digest, value, client, knownAt: node });
    }
    const slots = 'observation' in event ? event.observation?.slots : undefined;
    for (const slot of slots?.shown ?? []) {
      const [key, report] = [`${node} ${slot.sequence}`, { ...slot, node, quorum: slots?.quorum ?? 0 }];
      reports.set(`${key} ${slot.epoch}`, report);
      if (slot.phase === 'executed' && !executions.has(key)) executions.set(key, report);
    }
  }
  return {
    reports: [...reports.values()],
    executions: [...executions.values()],
    requests: [...requests.values()],
    decisions,
    findValue: (digest) =>
      values.get(digest.slice(0, tracedDigestLength)) ??
      [...requests.values()].find((each) => each.digest.startsWith(digest))?.value,
  };
}

export function getPrimary({ voters }: Table, view: number): NodeId | undefined {
  return voters[view % voters.length];
}

/** Returns the correct replicas' executions of a request. */
export function listExecutions({ executions, byzantine }: Table, digest: string): readonly SlotReport[] {
  return executions.filter((each) => !byzantine.includes(each.node) && digest.startsWith(each.digest));
}

/** Returns what a replica has executed at a sequence number, or else what it has accepted there in a view. */
export function findReport(
  { reports, executions }: Table,
  node: NodeId,
  { epoch, sequence }: { readonly epoch: number; readonly sequence: number },
): SlotReport | undefined {
  const matches = (each: SlotReport): boolean => each.node === node && each.sequence === sequence;
  return executions.find(matches) ?? reports.find((each) => matches(each) && each.epoch === epoch);
}
