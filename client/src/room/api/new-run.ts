import type { AnyProtocolManifest } from '@quorate/shared/core';
import { checkProtocolOptions } from '../../api/validation.js';
import type { RoomDocument, RunEntry } from '../document/document.js';
import type { Room } from '../room.js';

function generateRunId({ document, page }: Room, protocol: string): string {
  const suffix = Math.floor(page.random() * 2 ** 32).toString(36);
  return `${protocol}-${(document?.version ?? 0) + 1}-${suffix}`;
}

/**
 * Creates the record that describes a new run in the shared room document. The run covers the whole room, or
 * one group of tabs if `group` is set.
 */
export function buildNewRunEntry(
  room: Room,
  document: RoomDocument,
  protocol: AnyProtocolManifest,
  { voters, options, group }: Pick<RunEntry, 'voters' | 'options' | 'group'>,
): RunEntry {
  const parsed = checkProtocolOptions(() => protocol.parseOptions(options ?? {}));
  return {
    id: generateRunId(room, protocol.name),
    protocol: protocol.name,
    group,
    voters,
    servers: voters,
    // In a group, only voters take part.
    retired: [],
    observers: group === null && protocol.voters.allowsObservers?.(parsed) === true,
    options: parsed,
    running: true,
    speed: document.speed,
    paused: false,
    breakpoints: [],
    stoppedAt: null,
    faults: [],
    revealed: [],
    isAgreementViolated: false,
  };
}
