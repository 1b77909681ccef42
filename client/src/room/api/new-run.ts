import type { AnyProtocolManifest } from '@quorate/shared/core';
import { QuorateError } from '../../api/error.js';
import { checkProtocolOptions, requireProtocol } from '../../api/validation.js';
import { requireGroup } from '../document/activity-checks.js';
import type { RoomDocument, RunEntry } from '../document/document.js';
import { filledClusterSize, listSpares } from '../document/groups/spares.js';
import type { Room } from '../room.js';
import { isResponding, listLinkedSpares, requestSpares } from '../spares/request-spares.js';
import { catchQuorateError, type DoneCallback } from '../tools/done.js';
import { checkVoters } from './checks.js';

function generateRunId({ document, page }: Room, protocol: string): string {
  const suffix = Math.floor(page.random() * 2 ** 32).toString(36);
  return `${protocol}-${(document?.version ?? 0) + 1}-${suffix}`;
}

/**
 * Replaces the run of this tab's group, by default with one of the assigned protocol. The members that respond are
 * its voters. If they are too few to tolerate a fault, one of them adds spare nodes. Throws if `choice` is invalid.
 */
export function startGroupRun(
  room: Room,
  document: RoomDocument,
  choice: { readonly protocol: string; readonly options?: unknown } | undefined,
  done: DoneCallback,
): void {
  const { members } = requireGroup(document);
  const activity = document.groupWork?.assignment?.activity;
  if (activity?.kind !== 'protocol')
    throw new QuorateError('unsupported', 'Restart a lab or a lesson with its own button.');
  // A program always comes from the host's assignment.
  const wanted = choice === undefined || choice.protocol === 'custom' ? activity : choice;
  const protocol = requireProtocol(wanted.protocol);
  const { min, max } = protocol.voters;
  const people = members.filter((node) => isResponding(room, node));
  const holder = chooseHolder(document, people) ?? room.self;
  const count =
    people.length < (protocol.faultModel.maxByzantineNodes ? 4 : 3) ? filledClusterSize - people.length : 0;
  const start = (): void => {
    if (identifyRun(room.document) !== identifyRun(document))
      return done(new QuorateError('conflict', 'Another member has just started a run.'));
    const responding = [...people, ...listLinkedSpares(room, holder, count)];
    // If the spares have not started, absent members are voters too, and the run proceeds once a quorum is up.
    const chosen = [...new Set([...responding, ...members])].slice(
      0,
      Math.min(max, Math.max(min, responding.length)),
    );
    const run = catchQuorateError(() =>
      buildNewRunEntry(room, room.document ?? document, protocol, {
        voters: checkVoters(room, chosen, min, max),
        options: wanted.options,
      }),
    );
    if (run instanceof QuorateError) done(run);
    else room.change({ kind: 'start', run, replaces: document.runs.length > 0 }, done);
  };
  if (count === 0) start();
  else
    requestSpares(room, holder, count, (error) =>
      error?.code === 'no-spares' && members.length < min ? done(error) : start(),
    );
}

/** Prefers a member who has held spares before, because those need no teacher to admit them. */
function chooseHolder(document: RoomDocument, people: readonly string[]): string | undefined {
  return listSpares(document, people).at(-1)?.holder ?? people[0];
}

function identifyRun(document: RoomDocument | null): string {
  return [document?.groupWork?.assignment?.serial, document?.group?.number, document?.runs.at(-1)?.id].join();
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
