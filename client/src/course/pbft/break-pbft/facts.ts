import type { NodeId } from '@quorate/protocols/core';
import { type ContestedSlot, manualPhases } from '@quorate/runtime/faults';
import type { NamedFacts } from '../../../activities/lesson/lesson.js';
import type { PlayerCount } from './roles.js';
import { findRequest, requestIndexes, type SlotHistory } from './slot/slot-messages.js';

export type ViewChangeFacts = NamedFacts<'primary' | 'oldPrimary', 'view'>;

/** A `SlotHistory` as facts. Each character of `messages` and `executed` is a request's index, or a dash. */
export type HistoryFacts = {
  readonly replicas: readonly NodeId[];
  readonly messages: string;
  readonly executed: string;
  readonly unknown: readonly NodeId[];
  readonly byzantine: readonly NodeId[];
};

/** The facts of a round with secret roles. They are public, so the history is added only at the reveal. */
export type SecretFacts = HistoryFacts & {
  readonly primary: NodeId;
  readonly playerCount: PlayerCount;
  readonly digests: readonly [string, string];
};

export function getSlot({ digests }: SecretFacts): ContestedSlot {
  return { epoch: 0, sequence: 1, digests };
}

function listPossibleMessages(replicas: readonly NodeId[]) {
  const four = replicas.slice(0, 4);
  return manualPhases.flatMap((phase) => four.flatMap((from) => four.map((to) => ({ phase, from, to }))));
}

export function encodeHistory(history: SlotHistory, byzantine: readonly NodeId[]): HistoryFacts {
  const { replicas, executed, unknown = [] } = history;
  const requests = listPossibleMessages(replicas).map(({ phase, from, to }) =>
    findRequest(history, phase, from, to),
  );
  const encode = (list: SlotHistory['executed']): string => list.map((request) => request ?? '-').join('');
  return { replicas, messages: encode(requests), executed: encode(executed), unknown, byzantine };
}

export function decodeHistory(facts: HistoryFacts): SlotHistory {
  const replicas = facts.replicas.slice(0, 4);
  const decode = (character?: string) => requestIndexes.find((index) => String(index) === character) ?? null;
  const messages = listPossibleMessages(replicas).flatMap((message, i) => {
    const request = decode(facts.messages[i]);
    return request === null ? [] : { ...message, request };
  });
  return {
    replicas,
    messages,
    unknown: facts.unknown,
    executed: replicas.map((_, i) => decode(facts.executed[i])),
  };
}
