import type { Situation } from '@quorate/runtime/situation';
import * as v from 'valibot';
import type { ChangedRules } from './cluster.js';
import type { LabProgress } from './labs.js';
import type { GroupLessonProgress, LessonWording } from './lessons.js';
import type { ReportedVoter } from './reported-nodes.js';

/* Group work: the seating, the activity that the teacher assigns, and what each group reports. */

/** What every group works on: a lab, a guided lesson, or free experiments with a protocol. */
export type GroupActivity =
  | {
      readonly kind: 'lab' | 'lesson';
      readonly id: string;
      /** The edition in which the groups count their steps or rounds. `start` sets it, unless it is 0. */
      readonly edition?: number;
      readonly wording?: LessonWording;
      /** The language code of a lesson's example commands. By default, each page uses its own language. */
      readonly language?: string;
    }
  | {
      readonly kind: 'protocol';
      readonly protocol: string;
      readonly options?: unknown;
      /** The situation from which every group's cluster starts. It determines the protocol and the options. */
      readonly situation?: Situation;
      /**
       * The number of voters in every group, if `options` change a quorum. The default is the groups' size, with the
       * usual spare nodes.
       */
      readonly voterCount?: number;
      /** True if no group may change the rules. The default is the setting of the activity that this one replaces. */
      readonly locksRules?: boolean;
    };

/** An activity that the groups have started. */
export type GroupAssignment = {
  /** Distinguishes consecutive assignments. Every group starts each one from the beginning. */
  readonly serial: number;
  readonly activity: GroupActivity;
  /** True while the teacher has paused every group. A group cannot resume its run meanwhile. */
  readonly paused: boolean;
  /** The round or step, from 1, to which the teacher last moved every group. `serial` increases each time. */
  readonly move: { readonly serial: number; readonly round: number } | null;
  /** The latest free cluster of the author's group, with each member's latest change to it that the author had. */
  readonly replaces?: {
    readonly serial: number;
    readonly group: number;
    readonly changes: readonly { readonly by: string; readonly count: number }[];
  };
  /** How often the removal of a member has restarted each group's document. The default is 0. */
  readonly generations?: readonly { readonly number: number; readonly generation: number }[];
  /** Where a group continues its lab if none of its members has the group's document any more. */
  readonly checkpoints?: readonly (Pick<
    LabProgress,
    'revision' | 'round' | 'move' | 'verdicts' | 'solved'
  > & {
    readonly number: number;
  })[];
};

/**
 * A request of the tab `node` for the seat of the absent member `seat`, or for a new seat if that is null. Once the
 * seating is fixed, a request for a new seat names its `group`.
 */
export type SeatClaim = { readonly node: string; readonly seat: string | null; readonly group?: number };

export type Group = { readonly number: number; readonly members: readonly string[] };

export type SeatingOptions = {
  /** Whether students are dealt to groups as they arrive, which is the default, or choose their own. */
  readonly seating?: 'dealt' | 'choice';
  /** Whether the host is an ordinary member of a group, as in a study group. The default is false. */
  readonly includesHost?: boolean;
};

/** How a room is divided into groups. */
export type GroupWork = Required<SeatingOptions> & {
  /** The intended number of members. A group is larger or smaller if the class does not divide evenly. */
  readonly size: number;
  /** The groups that have members, ordered by number. */
  readonly groups: readonly Group[];
  /** True once these groups have started an activity. That fixes a class's seating until the groups are formed again. */
  readonly hasStarted?: boolean;
  /** The groups that each tab has left since the first start. */
  readonly formerSeats?: readonly { readonly node: string; readonly numbers: readonly number[] }[];
  /** The unanswered claims, oldest first. */
  readonly claims?: readonly SeatClaim[];
  /** Null while the groups are in the lobby. */
  readonly assignment: GroupAssignment | null;
};

/** One member's latest answer to a prediction or a poll. */
export type GroupAnswer = { readonly question: string; readonly node: string; readonly choice: string };

/** A group's answers to one question. The lists are sorted separately, so they do not show who chose what. */
export type AnswerTally = {
  readonly question: string;
  readonly respondents: readonly string[];
  readonly choices: readonly string[];
};

/**
 * The values that a group shares besides its activity. Any member, or a teacher who has opened the group, may set
 * them. They last until the group's next activity. Every field is optional, and has a default below.
 */
export const GroupSettingsSchema = v.object({
  /** True from a member's call for the teacher until a member or a teacher ends it. */
  isCalling: v.exactOptional(v.boolean()),
});
export type GroupSettings = Readonly<Required<v.InferOutput<typeof GroupSettingsSchema>>>;
export const defaultGroupSettings: GroupSettings = { isCalling: false };

/** The group that a tab works in or, for a teacher, has opened. */
export type CurrentGroup = Group &
  GroupSettings & {
    /** False if this tab has only opened the group. */
    readonly own: boolean;
    /**
     * The member whose page does the group's automatic work, such as recording a verdict. It is the first member
     * that responds, preferably in a visible tab, so it can change at any time. Null if there is none, or if
     * this tab has yet to catch up with the group.
     */
    readonly actingMember: string | null;
    readonly lab: LabProgress | null;
    /** Null unless the activity is a lesson. */
    readonly lesson: GroupLessonProgress | null;
    /** On a spectator's page, an answer has an empty choice. */
    readonly answers: readonly GroupAnswer[];
    /** Only on a spectator's page: the sorted choices of each closed question. */
    readonly totals?: readonly Pick<AnswerTally, 'question' | 'choices'>[];
    /** The ids of the suggested experiments that the group has done or skipped, in any of its activities. */
    readonly finishedExperiments: readonly string[];
  };

/** Whether a node is up and, if not, why: it was crashed, its tab is closed, or its tab does not respond. */
export type NodeAvailability = 'up' | 'crashed' | 'closed' | 'silent';

/** A group's run. A lab reveals its own outcome, so there the fields from `isAgreementViolated` on are false, empty or absent. */
export type GroupRunReport = {
  readonly id: string;
  readonly protocol: string;
  readonly voters: readonly string[];
  /** Number of voters that a decision needs. */
  readonly quorum: number;
  /** Absent if the run has the standard rules. */
  readonly rules?: ChangedRules;
  /** How many of the run's `nodes` have been restarted with an empty disk. Absent if none has. */
  readonly lostDisks?: { readonly protocol: string; readonly nodes: number; readonly count: number };
  readonly leader: string | null;
  readonly epoch: number;
  readonly speed: number;
  readonly paused: boolean;
  /** True if some voter is in an election or a view change. */
  readonly isElecting: boolean;
  /** True if a network or clock fault is active. */
  readonly hasFaults: boolean;
  readonly isAgreementViolated: boolean;
  /** True if there is signed evidence of equivocation. */
  readonly hasEquivocation: boolean;
  /** The Byzantine nodes that are no longer secret. */
  readonly byzantineNodes: readonly string[];
  /** The latest decided commands, oldest first. Empty if agreement is violated. */
  readonly decided: readonly string[];
  /** The voters' logs. Only a free cluster reports them. */
  readonly logs?: readonly ReportedVoter[];
};

/** A group's state, as one of its members reports it to the teacher. */
export type GroupReport = {
  /** A member has `left` if they have pressed Leave. */
  readonly members: readonly { readonly id: string; readonly availability: NodeAvailability | 'left' }[];
  /** The spare nodes among the run's voters. A teacher's tab has no records of them. */
  readonly spares: readonly {
    readonly id: string;
    readonly name: string;
    readonly availability: NodeAvailability;
  }[];
  readonly run: GroupRunReport | null;
  readonly lab: LabProgress | null;
  readonly lesson: GroupLessonProgress | null;
  /** At a lab's result or while its run lacks a quorum, the nodes and logs as the reporting page drew them. Only the screens decode it. */
  readonly picture: string | null;
  readonly answers: readonly AnswerTally[];
  /**
   * The answers of those who first answered in this group, wherever they sit now. It has only the questions for which
   * they are not the respondents in `answers`, and its tallies may be empty.
   */
  readonly firstAnswers?: readonly AnswerTally[];
  /** Present until a free cluster has had its first run, which its members keep trying to start. */
  readonly isStarting?: true;
  /** For how long each condition has held, in real ms. Null if it does not hold. */
  readonly durationsMs: {
    /** Too few voters are up, or cut links separate them. In a lab, each goal counts from zero. */
    readonly noQuorum: number | null;
    /** A quorum is up, but no quorum follows the same leader. */
    readonly noLeader: number | null;
    /** A server has a request, and nothing commits. */
    readonly pendingRequest: number | null;
    readonly noRun: number | null;
    /** The group is calling the teacher. */
    readonly call: number | null;
  };
};

export type GroupInfo = Group & {
  /** True if this tab is a member. */
  readonly own: boolean;
  /** True if this tab displays the group's cluster. */
  readonly shown: boolean;
  /** The latest report. Only the host, co-hosts and projector pages receive reports. */
  readonly report: GroupReport | null;
  /** False if no member is reporting at the moment, so that `report` may be out of date. */
  readonly isReporting: boolean;
  /**
   * When the report was last known to be current or, if there is none, when this tab began to wait for one. It
   * is in ms since the Unix epoch on this tab's clock.
   */
  readonly updatedAtMs: number;
  /** When this tab first had a report of the group's current round or step, on the same clock. */
  readonly roundStartedAtMs: number;
};

/**
 * Divides the room into groups that each run their own cluster. While they work, a member's `start`, `pause`,
 * `faults` and other controls act on its own group, and on no other.
 */
export interface GroupsApi {
  /** Returns the groups, ordered by number. */
  list(): readonly GroupInfo[];
  /**
   * Forms groups of the given size, or with the given members. Dealing includes the absent students who have a seat.
   * Host and co-hosts only.
   */
  split(how: number | readonly (readonly string[])[], options?: SeatingOptions): Promise<void>;
  /** Ends any group work and makes the room one cluster again. Host and co-hosts only. */
  merge(): Promise<void>;
  /**
   * Puts a tab, by default this one, in a group. The host and co-hosts can move anyone. Until the groups first start,
   * students choose their own group if the seating is by choice. After that, a student without a seat only makes a claim.
   */
  join(group: number, node?: string): Promise<void>;
  /** Asks for an absent member's seat, or with null for a new one. If this tab has a seat, null changes nothing. */
  claimSeat(seat: string | null): Promise<void>;
  /**
   * Confirms or declines one of `GroupWork.claims`. The members of the claimed group may do so unless the room is locked.
   * Giving away an absent member's seat revokes that member's key, and does not make the claimant a voter in the current run.
   */
  answerClaim(claim: SeatClaim, isConfirmed: boolean): Promise<void>;
  /**
   * Replaces whatever the room is doing with an activity for every group. The first start gives a seat to every tab
   * that has none, and later ones change no seat in a class. Host and co-hosts only.
   */
  start(activity: GroupActivity): Promise<void>;
  /** Ends the activity and returns every group to the lobby. Host and co-hosts only. */
  stop(): Promise<void>;
  /** Pauses or resumes every group. Host and co-hosts only. */
  setPaused(paused: boolean): Promise<void>;
  /** Moves every group to a lab's round or a lesson's step, from 1. Host and co-hosts only. */
  moveTo(round: number): Promise<void>;
  /** Opens a group, so that this tab displays and controls its cluster, or closes it. Not for students. */
  show(group?: number): void;
  /**
   * Replaces the current group's run with a new run of a protocol. By default it returns to the situation of the latest
   * run, or keeps that run's changed rules. Otherwise it returns to the assigned activity. A changed quorum keeps the
   * current number of voters.
   */
  restart(choice?: { readonly protocol: string; readonly options?: unknown }): Promise<void>;
  /**
   * Takes an absent person out of the voters of the current group's free cluster, until that person returns. Without a
   * quorum, in a situation or under a protocol with fixed members, this starts a new run.
   */
  continueWithout(member: string): Promise<void>;
  /**
   * Asks the current group's free cluster to replace this tab's node and spares, and resolves once the tab can close
   * without costing the log or an election. Rejects at once if the voters cannot change: with `unsupported` if they are
   * fixed, `stopped` if the run is paused, and `unreachable` without a quorum. After that it has no deadline. Aborting
   * `signal` or reloading the page makes the tab a voter again.
   */
  handOver(signal?: AbortSignal): Promise<void>;
  /** Changes some of the current group's settings. Rejects with `conflict` if someone else has just changed one of them. */
  setSettings(settings: Partial<GroupSettings>): Promise<void>;
  /** Starts or ends the current group's call for the teacher. */
  callTeacher(isCalling: boolean): Promise<void>;
  /**
   * Records the current group's progress in its lab. Rejects with `conflict` unless `revision` is one more than
   * the recorded one, so that a button which two members press at once takes effect once.
   */
  setLab(progress: LabProgress): Promise<void>;
  /**
   * Records the current group's place in its lesson. Has no effect unless `revision` is one more than the recorded
   * one, so two members who press Next at once advance one step. Rejects with `not-allowed` during the teacher's pause.
   */
  setLesson(progress: GroupLessonProgress): Promise<void>;
  /**
   * Records this member's answer to one of its group's questions, replacing any earlier answer. Rejects with
   * `no-poll` if the question belongs to a closed poll, or to a lesson step that the group has passed.
   */
  answer(question: string, choice: string): Promise<void>;
  /** Records that this member's group has done or skipped some suggested experiments. It needs no witness. */
  finishExperiments(ids: readonly string[]): Promise<void>;
}
