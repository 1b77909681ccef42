import type { AnyProtocolManifest } from '@quorate/shared/core';
import { QuorateError } from '../../api/error.js';
import { checkProtocolOptions, requireProtocol } from '../../api/validation.js';
import type { RoomDocument, RunEntry } from '../document/document.js';
import { requireGroup } from '../document/group-changes.js';
import type { Room } from '../room.js';
import { checkVoters } from './checks.js';

function generateRunId({ document, page }: Room, protocol: string): string {
  const suffix = Math.floor(page.random() * 2 ** 32).toString(36);
  return `${protocol}-${(document?.version ?? 0) + 1}-${suffix}`;
}

/** Creates a run for this tab's group, by default of the assigned protocol. The members that respond are its voters. */
export function buildAssignedRun(
  room: Room,
  document: RoomDocument,
  choice?: { readonly protocol: string; readonly options?: unknown },
): RunEntry {
  const { members } = requireGroup(document);
  const activity = document.groupWork?.assignment?.activity;
  if (activity?.kind !== 'protocol')
    throw new QuorateError('unsupported', 'Restart a lab or a lesson with its own button.');
  // A program always comes from the host's assignment.
  const wanted = choice === undefined || choice.protocol === 'custom' ? activity : choice;
  const protocol = requireProtocol(wanted.protocol);
  const { min, max } = protocol.voters;
  const responding = members.filter((node) => ['up', 'crashed'].includes(room.getAvailability(node)));
  // With too few of them, absent members are voters too, and the run proceeds once a quorum is up.
  const chosen = [...new Set([...responding, ...members])].slice(
    0,
    Math.min(max, Math.max(min, responding.length)),
  );
  return buildNewRunEntry(room, document, protocol, {
    voters: checkVoters(room, chosen, min, max),
    options: wanted.options,
  });
}

/** Creates the record that describes a new run in the document. */
export function buildNewRunEntry(
  room: Room,
  document: RoomDocument,
  protocol: AnyProtocolManifest,
  { voters, options }: Pick<RunEntry, 'voters' | 'options'>,
): RunEntry {
  const parsed = checkProtocolOptions(() => protocol.parseOptions(options ?? {}));
  return {
    id: generateRunId(room, protocol.name),
    protocol: protocol.name,
    voters,
    servers: voters,
    retired: [],
    observers: protocol.voters.allowsObservers?.(parsed) === true,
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
