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
  readonly group?: number | undefined;
};

export type LabView = ReturnType<typeof createLabView>;
export type LabViewProps = { readonly view: LabView };

/** Collects what the parts of a lab's page display. */
export function createLabView({ roster, navigation, commands }: Stores, { driver }: LabSource) {
  const shared = driver.store.read();
  const { progress } = shared;
  const findOwn = (among: readonly NodeId[]): NodeId | null =>
    navigation.isProjector
      ? null
      : (driver.cluster.nodes.value.find(({ id, self }) => self && among.includes(id))?.id ?? null);
  const isAlone = driver.cluster.hasSharedClock;
  // A learner who plays every member still makes only one prediction.
  const member = isAlone ? (shared.members[0] ?? null) : findOwn(shared.members);
  const present = driver.listPresent();
  return {
    driver,
    shared,
    progress,
    round: getRound(driver.lab, progress),
    isAlone,
    isProjector: navigation.isProjector,
    isPaused: isPaused(shared),
    hasControls: !navigation.isProjector && !shared.isPausedByTeacher && present.length > 0,
    /** The member who uses this page, or null for a teacher and the projector. */
    member,
    /** The player that the user acts as, or null if the user does not play in this round. */
    self: findOwn(progress.players),
    /** The spare nodes whose moves the user makes. */
    spares: member === progress.players.at(-1) ? progress.spares : [],
    present,
    /** The absent members that the group has not yet gone on without. */
    absent: without(shared.members, ...present, ...(shared.progress.absent ?? [])),
    /** The facts as the round's text takes them. The round's definition has checked their type. */
    textFacts: markUpFacts(progress.facts, (id) => roster.tab(id) && roster.nameOf(id)) as never,
    getPrediction: (round = progress.round) => getPredictions(shared.answers, round)[member ?? ''],
    formatNames: (nodes: readonly NodeId[]) => nodes.map((node) => roster.nameOf(node)).join(', '),
    act: (action: () => Promise<unknown>) => commands.act(action),
    /** Moves the whole group without waiting for it, and records who did so. */
    intervene(kind: LabIntervention['kind'], change: (seen: LabProgress) => Promise<void>): void {
      const [seen, by] = [shared.progress, roster.self?.id];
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
