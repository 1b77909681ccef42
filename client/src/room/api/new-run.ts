import { findManifest, listProtocolNames } from '@quorate/shared/manifest';
import { QuorateError } from '../../api/error.js';
import type { RoomDocument, RunEntry } from '../document/document.js';
import type { Room } from '../room.js';
import { checkProtocolOptions } from './checks.js';

type FoundManifest = NonNullable<ReturnType<typeof findManifest>>;

/**
 * Returns the manifest of the named protocol. Throws an `unknown-protocol` `QuorateError` if there is none.
 */
export function requireProtocol(name: string | undefined): FoundManifest {
  const found = findManifest(name ?? '');
  if (found !== null) return found;
  const known = listProtocolNames().join(', ');
  throw new QuorateError('unknown-protocol', `Unknown protocol ${String(name)}. Use one of: ${known}.`);
}

export function generateRunId({ document, page }: Room, protocol: string): string {
  const suffix = Math.floor(page.random() * 2 ** 32).toString(36);
  return `${protocol}-${(document?.version ?? 0) + 1}-${suffix}`;
}

/**
 * Creates the document entry for a new run, either for the whole room or for the group with the given number.
 */
export function buildNewRunEntry(
  room: Room,
  document: RoomDocument,
  protocol: FoundManifest,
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
    recoveredFrom: null,
    options: parsed,
    running: true,
    pace: document.pace,
    paused: false,
    until: null,
    stoppedAt: null,
    faults: [],
    revealed: [],
  };
}
