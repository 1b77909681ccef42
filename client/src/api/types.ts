import type { HistoryLine } from '@quorate/checkers/linearizability';
import type { Command, CommandResult, Json } from '@quorate/protocols/commands';
import type { BroadcastId } from '@quorate/protocols/core';
import type { Submission } from '@quorate/protocols/custom';
import type { Breakpoint, PauseTrigger } from '@quorate/runtime';
import type {
  ByzantineBehaviourName,
  ByzantineFaultInput,
  ByzantineStrategy,
  ContestedSlot,
  FaultInput,
  ManualChoice,
  ManualPlay,
} from '@quorate/runtime/faults';
import type { Situation } from '@quorate/runtime/situation';
import type { TraceEvent } from '@quorate/runtime/trace';
import type { ClusterStatus, SafetyReport } from './cluster.js';
import type { EquivocationEvidence } from './evidence.js';
import type { GroupsApi } from './groups.js';
import type { LessonProgress, LessonView } from './lessons.js';
import type { PollsApi } from './polls.js';
import type { RoomInfo, StudentPermissions, SuggestedCommandValues } from './room.js';

/*
 * Types for `window.quorate`, the API that scripts, tests and the UI use to inspect and control a room. See
 * docs/api.md. Queries are synchronous; methods that change state return a promise.
 */

export type * from './cluster.js';
export type { QuorateErrorCode } from './error.js';
export type * from './evidence.js';
export type * from './groups.js';
export type * from './labs.js';
export type * from './lessons.js';
export type * from './polls.js';
export type * from './room.js';

export type {
  Breakpoint,
  BroadcastId,
  ByzantineBehaviourName,
  ByzantineStrategy,
  Command,
  CommandResult,
  Json,
};

/**
 * An injected fault: a network fault, a clock fault or Byzantine behaviour (see `ByzantineApi`). A network fault
 * affects messages from one node to another, where `'*'` matches every node. Its probability defaults to 1
 * and its delay to 100 ms.
 */
export type Fault = FaultInput | ByzantineFaultInput;

/**
 * A request to advance a paused run by one step:
 * - `deliver`, `lose`: deliver or drop one message that is pending at `node`.
 * - `duplicate`, `delay`: deliver such a message twice, or postpone it by 120 ms of cluster time.
 * - `fire`: fire a timer of a protocol instance (default `server`).
 * - `until`: run until the next event of this kind, such as a commit, and pause. This also works while
 *   running.
 *
 * `kind` is the message's type, which is used only to describe the step in the action log.
 */
export type ManualStepRequest =
  | { readonly node: string; readonly deliver: string; readonly kind?: string }
  | { readonly node: string; readonly duplicate: string; readonly kind?: string }
  | { readonly node: string; readonly delay: string; readonly kind?: string }
  | { readonly node: string; readonly lose: string; readonly kind?: string }
  | { readonly node: string; readonly fire: string; readonly instance?: string }
  | { readonly until: PauseTrigger };

/** One line of the operation history: an invocation or its completion. */
export type OperationHistoryEvent = HistoryLine;

export type CrashOptions = {
  /** If true, a paused node first finishes its disk writes. This needs permission to control the run. */
  readonly flush?: boolean;
};

export type RestartOptions = {
  /** Erases the node's data of the current run first, and crashes the node if it is up. It remains a voter. */
  readonly emptyDisk?: boolean;
};

/**
 * Options for `start`. `voters` defaults to the first nine present tabs, in the order in which they joined.
 */
export type StartOptions = {
  readonly protocol: string;
  readonly voters?: readonly string[];
  readonly options?: Json;
};

/** Options for `start` that replace the run in progress with one that starts paused from a situation. */
export type SituationStartOptions = {
  /** The situation's text, or the result of reading it. */
  readonly situation: string | Situation;
  /** The protocol of a text that names none. */
  readonly protocol?: string;
};

/**
 * Injects faults into a protocol run, by default the one that this tab displays. Calls reject with `not-host`
 * if this tab may not control the cluster. Faults of kind `byzantine` are passed on to `ByzantineApi` and use
 * the node's id as their fault id.
 */
export interface FaultsApi {
  /**
   * Replaces the current faults and resolves to the new fault ids, with those of Byzantine faults last.
   * Existing Byzantine behaviour is not affected.
   */
  set(faults: readonly Fault[], run?: string): Promise<readonly string[]>;
  /** Adds a fault and resolves to its id. */
  add(fault: Fault, run?: string): Promise<string>;
  /** Removes the network or clock fault with this id, whichever run it belongs to. */
  remove(id: string): Promise<void>;
  /**
   * Removes network and clock faults by id and adds others, atomically. Ignores ids that are no longer active.
   * Resolves to the ids of the added faults.
   */
  replace(ids: readonly string[], faults: readonly Fault[], run?: string): Promise<readonly string[]>;
  clear(run?: string): Promise<void>;
}

/** A breakpoint that is set in a run. `hitBy` is the first node that it paused or crashed, if any. */
export type BreakpointInfo = {
  readonly id: string;
  readonly breakpoint: Breakpoint;
  readonly hitBy: string | null;
};

/**
 * Makes nodes hold back messages and timeouts, or pause or crash at an event. Each node applies its
 * breakpoints itself, so the outcome does not depend on timing. Changing them requires `canControl`.
 */
export interface BreakpointsApi {
  list(run?: string): readonly BreakpointInfo[];
  /** Sets a breakpoint, and resolves to its id once it is in force at all of its running nodes. */
  add(breakpoint: Breakpoint, run?: string): Promise<string>;
  /** Removes a breakpoint and releases what it holds. Does nothing if it has already been removed. */
  remove(id: string): Promise<void>;
  clear(run?: string): Promise<void>;
}

/**
 * Options for making a node Byzantine. `plan` (default 1) numbers a coordinated attack: colluding nodes with
 * the same number act together.
 */
export type ByzantineOptions = { readonly plan?: number | undefined; readonly run?: string | undefined };

/**
 * Makes nodes Byzantine without informing the other tabs. The host and co-hosts can target any voter; other
 * users can target their own node if they are allowed to crash it.
 */
export interface ByzantineApi {
  /** Adds a Byzantine strategy to a node. It stays active until it is removed or the run ends. */
  add(node: string, strategy: ByzantineStrategy, options?: ByzantineOptions): Promise<void>;
  /** Removes one Byzantine strategy from a node, or all of them if `strategy` is omitted. */
  remove(node: string, strategy?: ByzantineStrategy, run?: string): Promise<void>;
  /** Plays a PBFT replica by hand in place of its other behaviours, or replaces all of its choices. It is no secret. */
  play(node: string, play: ManualPlay, run?: string): Promise<void>;
  /**
   * Lets `players` play their PBFT replicas by hand for one slot. Every replica is sent its role, only the
   * players learn who plays, and this tab keeps no record. In a room, only a run's first deal takes effect.
   */
  deal(players: readonly string[], slot: ContestedSlot, run?: string): Promise<void>;
  /**
   * Chooses a message of a node that this tab plays. The node sends it as soon as no breakpoint holds it, and
   * the choice can be changed until then.
   */
  choose(node: string, choice: ManualChoice, run?: string): Promise<void>;
}

/** A holder of a valid ticket. It may never have linked to another tab, and is then missing from `room().tabs`. */
export type MemberInfo = {
  readonly id: string;
  readonly name: string;
  readonly watching: boolean;
  /** The time of admission in ms since the Unix epoch, or null if this tab does not know it. */
  readonly admittedMs: number | null;
  readonly connected: boolean;
  /** Whether this tab may remove the member. */
  readonly removable: boolean;
  /** Number of the member's spare nodes that are connected. */
  readonly spares: number;
  /** The member who confirmed this key's claim to a seat, or null if it made none. */
  readonly confirmedBy: string | null;
};

/** Manages the room's members. In a class, only the host can appoint and dismiss co-hosts; other tabs get `not-host`. */
export interface MembersApi {
  /** Returns everyone who occupies a place, in order of admission. Throws `not-host` in a student's tab. */
  list(): readonly MemberInfo[];
  /** Restricts the room to the members in `list()`. Newcomers wait until it is unlocked or they are admitted. */
  lock(): Promise<void>;
  unlock(): Promise<void>;
  /**
   * Makes a tab a co-host. A co-host has the host's permissions, except appointing co-hosts and ending the
   * room.
   */
  appoint(node: string): Promise<void>;
  dismiss(node: string): Promise<void>;
  rename(node: string, name: string): Promise<void>;
  /**
   * Revokes the tickets of one or more members, disconnects them and frees their places. If another key has replaced one
   * of them, that key stays, and the call rejects with `conflict` after the removal.
   */
  remove(nodes: string | readonly string[]): Promise<void>;
  /**
   * Returns those who are waiting, because the room is locked or because they have typed its code on a public server.
   * Throws `not-host` in a student's tab.
   */
  waiting(): readonly Pick<MemberInfo, 'id' | 'name' | 'watching'>[];
  /** Lets one or more of them in. A locked room stays locked. Rejects with `unknown-node` if none of them is still waiting. */
  admit(nodes: string | readonly string[]): Promise<void>;
  /** Allows a removed tab to join again. */
  readmit(node: string): Promise<void>;
}

/** The value that was chosen, and the node that proposed it. */
export type ChosenValue = { readonly value: Json; readonly by: string };

/** Sends requests to the cluster through one node, and returns their results. */
export interface ClientApi {
  /** Returns the state of the run that this tab displays. */
  status(): ClusterStatus;
  /** Submits a command to the cluster that this tab belongs to, even if the tab is displaying another one. */
  submit(command: Command): Promise<CommandResult>;
  /**
   * Broadcasts a value to every node, under a broadcast protocol or one with a log. Resolves to its id
   * once this tab's node has accepted it. Each delivery appears as a `delivery` trace event.
   */
  broadcast(value: Json): Promise<BroadcastId>;
  /**
   * Proposes a value, if the run uses a single-value consensus protocol. Resolves to the value that was
   * chosen. In a `custom` run, it sends a request to this node's program and resolves to the reply.
   */
  propose(value: Json): Promise<ChosenValue>;
  /** Returns the invocations and results of the commands that this node has submitted in the current run. */
  history(): readonly OperationHistoryEvent[];
}

/** Starts and stops runs, changes their speed and membership, and injects faults. */
export interface RunControlApi {
  /** Starts a protocol or a situation, and resolves to the id of the new run. */
  start(options: StartOptions | SituationStartOptions): Promise<string>;
  /**
   * Stops a protocol run, by default the one that this tab displays. The `run` parameter of the other methods
   * has the same default. Requires `canControl`.
   */
  stop(run?: string): Promise<void>;
  /**
   * Changes the voter set, letting new voters catch up first. Resolves when the change is complete. Requires
   * `canControl`.
   */
  reconfigure(voters: readonly string[], run?: string): Promise<void>;
  /** Transfers leadership to the given voter and resolves once it is the leader. Requires `canControl`. */
  transferLeadership(to: string, run?: string): Promise<void>;
  readonly faults: FaultsApi;
  readonly breakpoints: BreakpointsApi;
  readonly byzantine: ByzantineApi;
  /** Crashes a node, by default this tab's. The host and co-hosts can crash any node. */
  crash(node?: string, options?: CrashOptions): Promise<void>;
  /** Restarts a crashed node from its disk, by default this tab's. */
  restart(node?: string, options?: RestartOptions): Promise<void>;
  /**
   * Shows everyone in the room that a node is Byzantine, until the run ends. Allowed for the host, co-hosts
   * and the node's own tab.
   */
  reveal(node: string, run?: string): Promise<void>;
  /**
   * Removes all faults and breakpoints from a run, restarts its manually crashed nodes, and resumes it at its
   * previous speed.
   */
  clearFaults(run?: string): Promise<void>;
  /**
   * Sets how fast the cluster runs: 1 is real time, and 1/40 is forty times slower. A value above 1 is read
   * as a slowdown factor, so 40 also means 1/40.
   */
  readonly speed: { set(speed: number, run?: string): Promise<void> };
  /** Pauses a run.  */
  pause(run?: string): Promise<void>;
  /** Resumes a paused run. */
  resume(run?: string): Promise<void>;
  /**
   * Advances a paused run by one step, such as delivering a message or firing a timer, and resolves once it
   * has happened. A request to run until a vote or commit resolves as soon as the run resumes. Requires
   * `canControl`.
   */
  step(next: ManualStepRequest, run?: string): Promise<void>;
}

/**
 * The type of `window.quorate`. Queries are synchronous; actions return a promise that rejects with a
 * `QuorateError`.
 */
export interface QuorateApi extends ClientApi, RunControlApi {
  /** Returns the id of this tab's node. */
  nodeId(): string;
  /** Returns the room's code, tabs, permissions and connection state. */
  room(): RoomInfo;
  /**
   * Makes another tab's node submit a command, and resolves once that node has the result. The result appears
   * only in the trace. Host and co-hosts only.
   */
  submitAt(node: string, command: Command, run?: string): Promise<void>;
  /** Makes another tab's node broadcast a value. Host and co-hosts only. */
  broadcastAt(node: string, value: Json, run?: string): Promise<void>;
  /** Makes another tab's node propose a value. Host and co-hosts only. */
  proposeAt(node: string, value: Json, run?: string): Promise<void>;
  /** Sends code to the host, who can read it and start it. It replaces this tab's earlier offer. */
  offerCode(submission: Submission): Promise<void>;
  /**
   * Returns the result of checking a run's invariants, or null if nothing is running or nothing has been
   * checked yet.
   */
  safety(run?: string): SafetyReport | null;
  /**
   * Returns the trace events that this tab has received, skipping the first `since`. Other nodes send their
   * events only on request, so the first call may lack them. It makes that request, and later calls include
   * them.
   */
  trace(since?: number): readonly TraceEvent[];
  /**
   * Returns the evidence of equivocation that this tab has received, in order of arrival. Signed evidence has
   * been verified by this tab and can be verified by anyone (see docs/evidence.md). Unsigned evidence
   * consists only of two nodes' conflicting reports.
   */
  evidence(): readonly EquivocationEvidence[];
  /**
   * Makes a tab, by default this one, run at least `count` spare nodes, and resolves to their ids once they are linked.
   * They stop when a run starts without them. For teachers and the members of a working group.
   */
  provideSpares(count: number, holder?: string): Promise<readonly string[]>;
  readonly groups: GroupsApi;
  readonly members: MembersApi;
  readonly polls: PollsApi;
  /** Shows a lesson's progress on every screen, or removes it if null. Host and co-hosts only. */
  setLesson(lesson: LessonProgress | null): Promise<void>;
  /** Shows an earlier step or a trial on every page, until the next `setLesson`. Ignored once the lesson moves on. */
  setLessonView(view: LessonView): Promise<void>;
  /** Sets what students are allowed to do. Host and co-hosts only. */
  setStudentPermissions(studentPermissions: StudentPermissions): Promise<void>;
  /** Starts or stops recording who is present, and who answers the polls and group activities from now on. Host and co-hosts only. */
  recordParticipation(wanted: boolean): Promise<void>;
  /** Sets the preset values that anyone can submit with one click. Host and co-hosts only. */
  setPresets(presets: SuggestedCommandValues): Promise<void>;
  /** Redacts a word wherever it appears, on every screen. Host and co-hosts only. */
  hideWord(word: string): Promise<void>;
  /** Stops redacting a word. */
  showWord(word: string): Promise<void>;
  /** Ends the room permanently, and erases its names, answers and disks in every browser. Host only. */
  endRoom(): Promise<void>;
  /**
   * Disconnects every tab from the signaling server, to show that the cluster runs without it. Host and
   * co-hosts only.
   */
  stopSignaling(): Promise<void>;
  /** Reconnects every tab to the signaling server. Host and co-hosts only. */
  resumeSignaling(): Promise<void>;
}
