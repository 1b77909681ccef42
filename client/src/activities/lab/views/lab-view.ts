import type { NodeId } from '@quorate/shared/core';
import type { LabIntervention, LabProgress } from '../../../api/labs.js';
import type { Stores } from '../../../workbench/stores/index.js';
import { markUpFacts } from '../../lesson/step-text.js';
import { without } from '../../stage/nodes.js';
import { waitText } from '../../stage/text.js';
import { isPaused, type LabDriver } from '../driver.js';
import { getPredictions, getRound } from '../progress.js';
import { labsText } from '../text.js';

export type LabSource = {
  /** Holds the round, the predictions and the results. */
  readonly driver: LabDriver;
  /** Plays the round on this page alone, if the group has too few members for it. */
  readonly simulation?: { readonly driver: LabDriver; readonly stores: Stores } | null;
  readonly group?: number | undefined;
};

export type LabView = ReturnType<typeof createLabView>;
export type LabViewProps = { readonly view: LabView };

/** Collects what the parts of a lab's page display. `shared` is the group's state, and `progress` the round in play. */
export function createLabView(
  { roster: groupRoster, navigation, commands }: Stores,
  { driver, simulation }: LabSource,
) {
  const active = simulation?.driver ?? driver;
  const roster = simulation?.stores.roster ?? groupRoster;
  const shared = driver.store.read();
  const { progress, cluster } = active;
  const findOwn = ({ cluster: { nodes } }: LabDriver, among: readonly NodeId[]): NodeId | null =>
    navigation.isProjector
      ? null
      : (nodes.value.find(({ id, self }) => self && among.includes(id))?.id ?? null);
  const isAlone = driver.cluster.hasSharedClock;
  // A learner who plays every member still makes only one prediction.
  const member = isAlone ? (shared.members[0] ?? null) : findOwn(driver, shared.members);
  const present = driver.listPresent();
  return {
    driver,
    active,
    shared,
    progress,
    round: getRound(driver.lab, progress),
    isAlone,
    isProjector: navigation.isProjector,
    isSolo: cluster.hasSharedClock,
    isPaused: isPaused(shared),
    hasControls: !navigation.isProjector && !shared.isPausedByTeacher && present.length > 0,
    /** The member who uses this page, or null for a teacher and the projector. */
    member,
    /** The player that the user acts as, or null if the user does not play in this round. */
    self: findOwn(active, progress.players),
    present,
    /** The absent members that the group has not yet gone on without. */
    absent: without(shared.members, ...present, ...(shared.progress.absent ?? [])),
    /** The facts as the round's text takes them. The round's definition has checked their type. */
    textFacts: markUpFacts(progress.facts, (id) => roster.tab(id) && roster.nameOf(id)) as never,
    getPrediction: (round = progress.round) => getPredictions(shared.answers, round)[member ?? ''],
    /** Lists members of the group. During a simulation, `roster` has only the simulated nodes. */
    formatNames: (nodes: readonly NodeId[]) => nodes.map((node) => groupRoster.nameOf(node)).join(', '),
    act: (action: () => Promise<unknown>) => commands.act(action),
    /** Moves the whole group without waiting for it, and records who did so. */
    intervene(kind: LabIntervention['kind'], change: (seen: LabProgress) => Promise<void>): void {
      const [seen, by] = [shared.progress, groupRoster.self?.id];
      commands.act(() =>
        change(by === undefined ? seen : { ...seen, intervention: { kind, by, revision: seen.revision } }),
      );
    },
  };
}

/** Describes what an overdue or abandoned attempt has waited for. The group may start again without `omitted`. */
export function findOverdue({ driver, shared, isPaused, hasControls, formatNames }: LabView) {
  const text = labsText.value;
  const { setback, attempt } = shared.progress;
  const nodes = setback?.nodes ?? driver.awaited.value;
  if (nodes === null || isPaused || attempt === 0) return undefined;
  const names = formatNames(nodes);
  if (setback !== undefined && setback.cause !== 'timeout')
    return { status: text.setbacks[setback.cause](names) };
  const omitted = setback?.nodes ?? driver.membersToOmit;
  if (setback === undefined && driver.isAwaitingMove) return { status: text.awaitedMove(names), omitted };
  const wait = setback === undefined ? waitText.value.overdue(names) : text.setbacks.timeout(names);
  return { status: hasControls ? `${wait} ${text.seeMenu}` : wait, omitted };
}
