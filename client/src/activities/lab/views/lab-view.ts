import type { NodeId } from '@quorate/shared/core';
import type { Stores } from '../../../stores/index.js';
import { markUpFacts } from '../../lesson/step-text.js';
import { isPaused, type LabDriver } from '../driver.js';
import { getPredictions, getRound } from '../progress.js';

export type LabSource = {
  /** Holds the round, the predictions and the results. */
  readonly driver: LabDriver;
  /** Plays the round on this page alone, if the group has too few members for it. */
  readonly simulation?: LabDriver | undefined;
  readonly group?: number | undefined;
  readonly groupRoster?: Stores['roster'];
};

export type LabView = ReturnType<typeof createLabView>;
export type LabViewProps = { readonly view: LabView };

/** Collects what the parts of a lab's page display. `shared` is the group's state, and `progress` the round in play. */
export function createLabView(
  { roster, navigation, commands }: Stores,
  { driver, simulation, groupRoster }: LabSource,
) {
  const active = simulation ?? driver;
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
    absent: shared.members.filter((node) => !present.includes(node)),
    /** The facts as the round's text takes them. The round's definition has checked their type. */
    textFacts: markUpFacts(progress.facts, (id) => roster.tab(id) && roster.nameOf(id)) as never,
    getPrediction: (round = progress.round) => getPredictions(shared.answers, round)[member ?? ''],
    /** Lists members of the group. During a simulation, `roster` has only the simulated nodes. */
    formatNames: (nodes: readonly NodeId[]) =>
      nodes.map((node) => (groupRoster ?? roster).nameOf(node)).join(', '),
    act: (action: () => Promise<unknown>) => commands.act(action),
  };
}
