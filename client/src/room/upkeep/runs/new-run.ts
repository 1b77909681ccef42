import { type AnyProtocolManifest, hasChangedQuorum, parsePublicOptions } from '@quorate/protocols/core';
import { getSituationOptions, type Situation } from '@quorate/runtime/situation';
import { QuorateError } from '../../../api/error.js';
import { checkProtocolOptions, requireProtocol } from '../../../api/validation.js';
import type { Room } from '../../room.js';
import {
  catchQuorateError,
  countSpares,
  type DoneCallback,
  getAssignedVoterCount,
  getRunIdPrefix,
  type RoomDocument,
  type RunEntry,
  requireGroup,
} from '../../state/index.js';
import { listLinkedSpares, requestSpares } from '../spares/request-spares.js';
import { gatherPlayers } from './situation-players.js';
import { chooseHolder, listExcluded, listPeople } from './table-voters.js';

function generateRunId({ document, page }: Room, protocol: string): string {
  const suffix = Math.floor(page.random() * 2 ** 32).toString(36);
  const prefix = document?.group ? getRunIdPrefix(document.group.number) : '';
  return `${prefix}${protocol}-${(document?.version ?? 0) + 1}-${suffix}`;
}

/** What a group's new run differs in from the assigned activity. A situation determines the protocol and the options. */
type RunChoice = Partial<Pick<RunEntry, 'protocol' | 'options' | 'situation' | 'turnover'>> & {
  /** The number of voters for which the options' changed quorum is meant. The default is the activity's. */
  readonly voterCount?: number;
};

/** Returns the choice that starts a run again for a table that has changed. */
export function repeatRun(
  { protocol, options, situation, voters }: RunEntry,
  turnover: NonNullable<RunEntry['turnover']>,
): RunChoice {
  return { protocol, options, turnover, voterCount: voters.length, ...(situation && { situation }) };
}

/**
 * Replaces the run of this tab's group, by default with the latest run's situation, or else with the assigned activity.
 * Without a situation or a changed quorum, every member is a voter, even an absent one. If they are too few to tolerate a
 * fault, one of them adds spare nodes. Throws if `choice` is invalid.
 *
 * A run that nobody has requested passes `isStillDue`, because the group keeps working while the spares start.
 */
export function startGroupRun(
  room: Room,
  document: RoomDocument,
  choice: RunChoice,
  done: DoneCallback,
  isStillDue?: () => boolean,
): void {
  requireGroup(document);
  const activity = document.groupWork?.assignment?.activity;
  if (activity?.kind !== 'protocol')
    throw new QuorateError('unsupported', 'Restart a lab or a lesson with its own button.');
  const excluded = listExcluded(room);
  const start = (build: (latest: RoomDocument) => RunEntry): void => {
    if (identifyRun(room.document) !== identifyRun(document))
      return done(new QuorateError('conflict', 'Another member has just started a run.'));
    if (isStillDue?.() === false) return done(null);
    const run = catchQuorateError(() => build(room.document ?? document));
    if (run instanceof QuorateError) return done(run);
    const entry = { ...run, excluded, ...(choice.turnover && { turnover: choice.turnover }) };
    room.change({ kind: 'start', run: entry, replaces: document.runs.length > 0 }, done, {
      isAutomatic: isStillDue !== undefined,
    });
  };
  const usual =
    choice.protocol === undefined ? (document.runs.at(-1)?.situation ?? activity.situation) : undefined;
  const situation = choice.situation ?? usual;
  if (situation !== undefined)
    return gatherPlayers(room, situation.nodes, (players) =>
      players instanceof QuorateError
        ? done(players)
        : start((latest) => buildSituationRun(room, latest, situation, players)),
    );
  // A program always comes from the host's assignment.
  const wanted = choice.protocol === undefined || choice.protocol === 'custom' ? activity : choice;
  const protocol = requireProtocol(wanted.protocol);
  const { options } = wanted;
  const voterCount = choice.voterCount ?? getAssignedVoterCount(activity);
  if (hasChangedQuorum(options) && voterCount !== undefined) {
    const lines = Array.from({ length: voterCount }, () => ({ isCrashed: false }));
    return gatherPlayers(room, lines, (voters) =>
      voters instanceof QuorateError
        ? done(voters)
        : start((latest) => buildNewRunEntry(room, latest, protocol, { voters, options })),
    );
  }
  // The first voter is PBFT's first primary, which should be up.
  const people = listPeople(room, protocol.name === 'custom').sort(
    (a, b) => Number(room.isUp(b)) - Number(room.isUp(a)),
  );
  const holder = chooseHolder(room, people);
  const count = countSpares(protocol.name, people.length);
  const build = (latest: RoomDocument): RunEntry => {
    const voters = [...people, ...listLinkedSpares(room, holder, count)];
    return buildNewRunEntry(room, latest, protocol, { voters, options });
  };
  if (count === 0) return start(build);
  requestSpares(room, [{ holder, count }], (error) => {
    const isTooSmall = error?.code === 'no-spares' && people.length < protocol.voters.min;
    if (isTooSmall || error?.code === 'unreachable') done(error);
    else start(build);
  });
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
  const parsed = checkProtocolOptions(() => parsePublicOptions(protocol, options));
  return {
    id: generateRunId(room, protocol.name),
    protocol: protocol.name,
    voters,
    servers: voters,
    retired: [],
    excluded: [],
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

/** Creates the record of a run in which `voters` play a situation. The change that starts it adds the pause and the faults. */
export function buildSituationRun(
  room: Room,
  document: RoomDocument,
  situation: Situation,
  voters: RunEntry['voters'],
): RunEntry {
  const options = getSituationOptions(situation);
  return {
    ...buildNewRunEntry(room, document, requireProtocol(situation.protocol), { voters, options }),
    situation,
  };
}
