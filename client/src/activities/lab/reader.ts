import { majority, type NodeId } from '@quorate/protocols/core';
import type { LabProgress } from '../../api/labs.js';
import type { Cluster } from '../../cluster/cluster.js';
import { without } from '../stage/nodes.js';
import { Stage, type StageClock } from '../stage/stage.js';
import { listAvailableTabs } from '../stage/start.js';
import type { Goal, Lab, LabMove, RoundContext } from './lab.js';
import { findGoal, getAttemptAnswers, getRound, listReady } from './progress.js';
import { isIsolated, listDown } from './round-parts.js';
import { RunHistory } from './run-history.js';
import type { LabStore } from './store.js';

/** The queries that combine a lab's stored state with this page's view of the cluster. They change neither. */
export class LabReader {
  readonly lab: Lab;
  readonly store: LabStore;
  readonly cluster: Cluster;
  readonly clock: StageClock;
  /** What this page has observed of the current run. A new run replaces it. */
  #observed: Pick<RoundContext, 'stage' | 'history'> | null = null;

  constructor(lab: Lab, store: LabStore, cluster: Cluster, clock: StageClock) {
    this.lab = lab;
    this.store = store;
    this.cluster = cluster;
    this.clock = clock;
  }

  /* The attempt */

  get progress(): LabProgress {
    return this.store.read().progress;
  }

  get context(): RoundContext {
    return this.getContext(this.progress);
  }

  /** The current goal, if the players can work on it now. */
  get goal(): Goal | undefined {
    const { progress, isPausedByTeacher } = this.store.read();
    const isPlayable = !isPausedByTeacher && progress.run === this.cluster.readStatus().run;
    return isPlayable ? findGoal(this.lab, progress) : undefined;
  }

  /** Whether the nodes have yet to reach the current step of a round by hand. */
  get isStaging(): boolean {
    return findGoal(this.lab, this.progress)?.byHand?.staging?.isDue(this.context) === true;
  }

  /** Whether this page knows that the current goal has been reached. */
  get isReached(): boolean {
    return this.progress.reached !== undefined || (this.goal?.check?.(this.context) ?? false) !== false;
  }

  listMoves(): readonly LabMove[] {
    return this.goal?.moves?.(this.context) ?? [];
  }

  /** Returns what a round's script sees at a progress, which need not have been recorded yet. */
  getContext(progress: LabProgress): RoundContext {
    if (this.#observed?.history.run !== this.cluster.readStatus().run)
      this.#observed = { stage: new Stage(this.cluster, this.clock), history: new RunHistory(this.cluster) };
    const { stage, history } = this.#observed;
    history.update();
    const { facts, incarnations, confirmedCrashes } = progress;
    const players = [...progress.players, ...progress.spares];
    return {
      stage,
      history,
      players,
      spares: progress.spares,
      facts,
      answers: getAttemptAnswers(progress, this.store.read().answers),
      hasCrashed: (node, incarnation = incarnations?.[players.indexOf(node)] || undefined) =>
        confirmedCrashes.includes(node) || history.hasCrashed(node, incarnation),
    };
  }

  /* The people */

  /** Returns the members whose tabs are open and responding. */
  listPresent(): readonly NodeId[] {
    const tabs = listAvailableTabs(this.cluster);
    return this.store.read().members.filter((node) => tabs.some(({ id }) => id === node));
  }

  /** Returns those of the nodes that are not present. */
  listAbsent(nodes: readonly NodeId[]): readonly NodeId[] {
    return without(nodes, ...this.listPresent());
  }

  /** Returns the absent members for whom nobody waits: they have pressed Leave, or the group has gone on without them. */
  listDeparted({ absent = [] } = this.progress): readonly NodeId[] {
    const left = this.cluster.nodes.peek().flatMap(({ id, presence }) => (presence === 'left' ? id : []));
    return this.listAbsent([...absent, ...left]);
  }

  /** Returns the players under their current keys, except those who have departed. */
  listExpected(progress: LabProgress): readonly NodeId[] {
    const current = progress.players.map((node) => this.#findReplacement(node) ?? node);
    return without(current, ...this.listDeparted(progress));
  }

  /** Returns the players who have come back without their disks. Their nodes are down for the rest of the run. */
  listReplaced(): readonly NodeId[] {
    return this.progress.players.filter((node) => this.#findReplacement(node) !== undefined);
  }

  /** The members who have finished with the current goal or result, and the players that they are waiting for. */
  get readiness(): { readonly ready: readonly NodeId[]; readonly awaited: readonly NodeId[] } {
    const { progress, answers } = this.store.read();
    const ready = listReady(progress, answers);
    const expected = this.listExpected(progress);
    const deciders = this.isStaging ? [] : findGoal(this.lab, progress)?.byHand?.listDeciders(this.context);
    const deciding = expected.filter((node) => deciders?.includes(node));
    // If only spares decide, the members read what happens.
    return { ready, awaited: without(deciding.length > 0 ? deciding : expected, ...ready) };
  }

  #findReplacement(node: NodeId): NodeId | undefined {
    return this.cluster.nodes.peek().find(({ id }) => id === node)?.replacedBy;
  }

  /* The nodes */

  /** Returns the silent nodes on whose crash the goal depends. Only the group can confirm whether they have crashed. */
  listUnconfirmed(): readonly NodeId[] {
    const awaited = without(
      this.goal?.awaitsCrashOf?.(this.context) ?? [],
      ...this.progress.confirmedCrashes,
    );
    return awaited.filter((node) => this.context.stage.getKind(node) === 'silent');
  }

  /** Returns a crashed node that the group should restart, if the round needs a quorum and has lost it. */
  findNodeToRestart(): NodeId | undefined {
    const { needsQuorum } = getRound(this.lab, this.progress);
    if (needsQuorum === undefined || this.goal === undefined) return undefined;
    const { stage, facts } = this.context;
    const [{ voters }, down] = [stage.status, listDown(stage)];
    const connected = without(voters, ...down).filter((node) => !isIsolated(stage, node));
    if (connected.length >= majority(voters.length)) return undefined;
    return without(down, ...this.listReplaced(), ...this.listDeparted()).find(
      (node) => needsQuorum === true || node !== facts[needsQuorum.without],
    );
  }
}
