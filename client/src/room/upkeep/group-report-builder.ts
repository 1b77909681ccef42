import { hasPendingRequest, type Observation } from '@quorate/protocols/core';
import { findManifest } from '@quorate/protocols/manifest';
import type { Situation } from '@quorate/runtime/situation';
import { findChangedRules } from '../../api/changed-rules.js';
import { findConnectedComponents, getQuorumSize, isLinkCut } from '../../api/majorities.js';
import type { GroupReport, GroupRunReport } from '../../api/types.js';
import {
  findCurrentState,
  getObservedStatus,
  getRunMembership,
  type NodeTable,
  type StateEvent,
} from '../observation/index.js';
import type { Room } from '../room.js';
import { findSpare, isRunSecret, isSameApartFromRules, type RunEntry, spareNames } from '../state/index.js';
import { reportVoters } from './report-voters.js';
import { tallyAnswers, tallyFirstAnswers } from './tally-answers.js';

type Condition = keyof GroupReport['durationsMs'];

/**
 * Builds the reports of this tab's group. It measures durations between calls, so every member calls `build`
 * regularly, and can then take over the reporting.
 */
export class GroupReportBuilder {
  readonly #room: Room;
  /** The conditions that hold, with the time since which each has held in the same situation. */
  readonly #onsets = new Map<Condition, { readonly situation: string; readonly atMs: number }>();

  constructor(room: Room) {
    this.#room = room;
  }

  /** Returns null if this tab has no group. `fingerprint` stays the same while only time passes. */
  build(): { readonly report: GroupReport; readonly fingerprint: string } | null {
    const room = this.#room;
    const { run: entry, document } = room;
    if (document?.group === undefined) return null;
    const { group, groupWork } = document;
    const isFree = groupWork?.assignment?.activity.kind === 'protocol';
    const run = entry && this.#describeRun(entry, isFree);
    const members = group.members.map((id) => ({
      id,
      availability: room.reachability.hasLeft(id) ? ('left' as const) : room.getAvailability(id),
    }));
    const spares = (run?.voters ?? []).flatMap((id) => {
      const name = spareNames[findSpare(document, id)?.slot ?? -1];
      return name === undefined ? [] : { id, name, availability: room.getAvailability(id) };
    });
    const durationsMs = {
      ...this.#measureStalls(run, group.lab?.goal),
      noRun: this.#measure('noRun', run === null, groupWork?.assignment),
      call: this.#measure('call', group.isCalling, group.number),
    };
    const { pictures } = room.groupReports;
    // The latest picture was drawn while the group still had its quorum.
    if (durationsMs.noQuorum === 0) pictures.play = null;
    // A picture of a secret run would disclose this node's role.
    const isStuck = group.lab?.phase === 'play' && durationsMs.noQuorum !== null && !isRunSecret(entry);
    const earlier = room.facts.listEarlierAnswers();
    const firstAnswers = tallyFirstAnswers(group.answers, earlier, room.facts.listFormerAnswers());
    const progress = {
      lab: group.lab,
      lesson: group.lesson,
      picture: group.lab?.phase === 'result' ? pictures.result : isStuck ? pictures.play : null,
      answers: tallyAnswers(group.answers, earlier),
      ...(firstAnswers.length > 0 && { firstAnswers }),
    };
    const isStarting = isFree && document.runs.length === 0;
    const state = { members, spares, run, ...progress, ...(isStarting && { isStarting }) };
    const onsets = [...this.#onsets].map(([condition, { atMs }]) => [condition, atMs]);
    return { report: { ...state, durationsMs }, fingerprint: JSON.stringify([state, onsets]) };
  }

  #describeRun(run: RunEntry, isFree: boolean): GroupRunReport {
    const { id, protocol, paused, speed } = run;
    const table = this.#room.nodes.read(id);
    const membership = getRunMembership(run, table);
    const [{ voters }, status] = [membership, getObservedStatus(table, null, membership)];
    const { leader } = status;
    const states = this.#observe(id, voters);
    const epoch =
      leader === null ? Math.max(status.epoch, ...states.map((each) => each.epoch)) : status.epoch;
    const proven = [...this.#room.trace.evidence.provenByzantineNodes(id)];
    const revealed = run.revealed.flatMap(({ node, ended }) => (ended ? [] : node));
    // As in the cluster view, evidence exposes its signer only once agreement is violated.
    const exposed = run.isAgreementViolated ? [...revealed, ...proven] : revealed;
    const rules = findChangedRules(protocol, run.options, voters.length);
    const count = this.#room.presence.listLostDisks(run).length;
    return {
      ...{ id, protocol, paused, speed, voters, leader, epoch },
      quorum: getQuorumSize(protocol, voters.length, run.options),
      ...(rules && { rules }),
      ...(count > 0 && { lostDisks: { protocol, nodes: voters.length, count } }),
      isElecting: states.some((each) => each.leader === null),
      hasFaults: run.faults.length > 0,
      isAgreementViolated: isFree && run.isAgreementViolated,
      hasEquivocation: isFree && proven.length > 0,
      byzantineNodes: isFree ? voters.filter((node) => exposed.includes(node)) : [],
      decided: isFree && !run.isAgreementViolated ? listDecided(table) : [],
      ...(isFree && { logs: reportVoters(protocol, voters, this.#listPlayers(run), table) }),
    };
  }

  /** Returns the nodes that play the teacher's situation. A group may have replaced it with its own. */
  #listPlayers({ situation, voters }: RunEntry): readonly string[] {
    const activity = this.#room.document?.groupWork?.assignment?.activity;
    const assigned = activity?.kind === 'protocol' ? activity.situation : undefined;
    return assigned && situation && isSameApartFromRules(situation, assigned) ? voters : [];
  }

  #measureStalls(
    run: GroupRunReport | null,
    goal: string | null | undefined,
  ): Omit<GroupReport['durationsMs'], 'noRun' | 'call'> {
    const manifest = run && findManifest(run.protocol);
    const { id = '', voters = [], quorum = 0, leader = null, paused = false } = run ?? {};
    const hasVotes = manifest?.kind === 'log' || manifest?.kind === 'decision';
    const faults = this.#room.run?.faults ?? [];
    const hasQuorum = findConnectedComponents(
      voters.filter((node) => this.#room.isUp(node)),
      (from, to) => !isLinkCut(faults, from, to),
    ).some((side) => side.length >= quorum);
    // The nodes of a secret run withhold their states.
    const isLive = hasVotes && hasQuorum && !paused && !isRunSecret(this.#room.run);
    const states = this.#observe(id, voters);
    const isLed = leader !== null && states.filter((each) => each.leader === leader).length >= quorum;
    // A node that lags behind may be waiting for a request that the others have committed.
    const committed = Math.max(0, ...states.map(({ commitIndex }) => commitIndex));
    const isPending = states.some(
      (each) =>
        each.commitIndex === committed &&
        hasPendingRequest(each) &&
        !hasOnlyTypedEntries(each, this.#room.run?.situation),
    );
    // Requests wait on purpose while PBFT's timers are held. In a secret run, the wait would also disclose this node's state.
    const areTimersHeld =
      this.#room.run?.breakpoints.some(
        ({ breakpoint: { action, on } }) =>
          action === 'hold' && (on.event === 'turn' || (on.event === 'timeout' && on.timer === 'view')),
      ) === true;
    // A situation may begin without a quorum, and its pause is the time to think.
    const isPondering = paused && this.#room.run?.situation !== undefined;
    return {
      noQuorum: this.#measure('noQuorum', hasVotes && !hasQuorum && !isPondering, [id, goal]),
      noLeader: this.#measure('noLeader', isLive && manifest?.kind === 'log' && !isLed, id),
      pendingRequest: this.#measure('pendingRequest', isLive && isPending && !areTimersHeld, [id, committed]),
    };
  }

  /** Returns the latest states of the voters that are up. */
  #observe(run: string, voters: readonly string[]): readonly Observation[] {
    const table = this.#room.nodes.read(run);
    return voters.flatMap((node) => findCurrentState(table, node) ?? []);
  }

  /** Returns for how long a condition has held without a change of `context`, or null if it does not hold. */
  #measure(condition: Condition, holds: boolean, context: unknown): number | null {
    if (!holds) {
      this.#onsets.delete(condition);
      return null;
    }
    const nowMs = this.#room.page.scheduler.now();
    const situation = JSON.stringify(context);
    const onset = this.#onsets.get(condition);
    const atMs = onset?.situation === situation ? onset.atMs : nowMs;
    this.#onsets.set(condition, { situation, atMs });
    return Math.round(nowMs - atMs);
  }
}

/** Returns whether a Raft log has no entry but those of its situation. They stay uncommitted until somebody submits a value. */
function hasOnlyTypedEntries({ logEpochs }: Observation, situation: Situation | undefined): boolean {
  const [, lastTerm = 0] = logEpochs.at(-1) ?? [];
  return situation?.nodes.some(({ state }) => state?.kind === 'raft' && state.term >= lastTerm) === true;
}

/** Returns the latest commands of the node that has committed or delivered the most, even if that node has since left. */
function listDecided(table: NodeTable): readonly string[] {
  const count = ({ observation: { commitIndex, detail } }: StateEvent): number =>
    commitIndex + Number(detail['delivered'] ?? 0);
  const reported = [...table.values()].flatMap(({ summary }) => (summary?.decided?.length ? summary : []));
  return reported.sort((one, other) => count(other) - count(one))[0]?.decided ?? [];
}
