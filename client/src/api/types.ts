import type { HistoryLine, SafetyReport as Judged } from '@quorate/shared/check';
import type { BroadcastId, Observation } from '@quorate/shared/core';
import type { ByzantineFaultInput, ByzantineStrategy, FaultInput, FaultWithId } from '@quorate/shared/faults';
import type { Breakpoint, InputRecording, PauseTrigger } from '@quorate/shared/runtime';
import type { Command, CommandResult, Json, WatchKind } from '@quorate/shared/store';
import type { TraceEvent } from '@quorate/shared/trace';
import type { EquivocationEvidence } from './evidence.js';
import type { PollInfo, PollsApi } from './polls.js';

/*
 * Types for `window.quorate`, the API that scripts, tests and the UI use to inspect and control a room. See
 * docs/api.md. Queries are synchronous; methods that change state return a promise.
 */

export type * from './evidence.js';
export type * from './polls.js';
/** The one-time notification that a watch delivers to its callback. */
export type WatchEvent = {
  readonly path: string;
  readonly of: WatchKind;
  /**
   * The index of the log entry that changed the watched path. Null if the watch was cancelled instead,
   * because the session expired, the node crashed or the run ended. This tab's ephemeral entries are then
   * gone too.
   */
  readonly index: number | null;
};
export type WatchOptions = {
  /** Which kind of change to watch for. Defaults to `value`. */
  readonly of?: WatchKind;
  /**
   * The session timeout in ms of cluster time. If this tab is inactive for longer, it loses its ephemeral
   * entries and watches. The timeout is 10,000 until a call sets another value.
   */
  readonly sessionMs?: number;
};

export type { Breakpoint, BroadcastId, ByzantineStrategy, Command, CommandResult, InputRecording, Json };

export const quorateErrorCodes = [
  'not-host',
  'not-allowed',
  'removed',
  'ended',
  'bad-link',
  'no-server',
  'network-check-room',
  'not-running',
  'no-poll',
  'poll-open',
  'already-running',
  'in-another-group',
  'not-in-room',
  'watching',
  'crashed',
  'timeout',
  'busy',
  'stopped',
  'majority-present',
  'session-expired',
  'too-large',
  'bad-command',
  'bad-options',
  'bad-voters',
  'unsupported',
  'change-in-progress',
  'not-caught-up',
  'not-transferred',
  'bad-fault',
  'bad-breakpoint',
  'bad-pace',
  'bad-step',
  'not-paused',
  'not-pending',
  'not-first',
  'unknown-node',
  'unknown-protocol',
  'unknown-room',
  'room-full',
  'bad-name',
  'name-taken',
  'unreachable',
  'version-mismatch',
  'superseded',
  'browser-refused',
  'browser-timeout',
  'worker-failed',
  'load-failed',
  'internal',
] as const;
export type QuorateErrorCode = (typeof quorateErrorCodes)[number];

/** Which nodes' traces a page displays: none, its own node's, or those of all nodes in the run in view. */
export type TraceScope = 'nothing' | 'own' | 'run';

/**
 * How two tabs are connected: by WebRTC (directly or through a TURN server) or through the signaling server's
 * relay.
 */
export type LinkPath = 'direct' | 'turn' | 'relayed';

/**
 * One node of a cluster, with the real or simulated tab that runs it. Its presence is `left` if the user
 * pressed Leave, and `crashed` if the tab was simply closed.
 */
export type NodeInfo = {
  readonly id: string;
  /** The display name, unique within the room. A second Ada becomes "Ada (2)". */
  readonly name: string;
  /** The name without the numeric suffix. Present only if a suffix was added. */
  readonly chosenName?: string;
  readonly self: boolean;
  readonly watching: boolean;
  /**
   * The state of the local tab's connection to this tab. A working connection is named after its path, such
   * as `direct`. `self` means that this is the local tab. `indirect` means that it is reachable only through
   * other tabs.
   */
  readonly link: 'self' | 'connecting' | LinkPath | 'backoff' | 'silent' | 'indirect' | 'closed';
  readonly presence: 'here' | 'crashed' | 'left';
  /** The state of the tab's node: not in a run, running, or crashed with the Crash button. */
  readonly nodeState: 'idle' | 'running' | 'crashed';
  /** The tab's links that go through a TURN server or the relay. */
  readonly indirectLinks?: readonly { readonly to: string; readonly by: Exclude<LinkPath, 'direct'> }[];
  /** Absent if the node does not run in a browser tab of its own. */
  readonly browser?: string;
  readonly roundTripMs?: number | null;
};

/** What the local tab knows about one tab in the room. */
export type TabInfo = NodeInfo & {
  readonly host: boolean;
  readonly coHost: boolean;
  readonly hidden: boolean;
  readonly browser: string;
  readonly roundTripMs: number | null;
  /** The ids of the tabs to which the tab described here has a link. Absent until it has reported them. */
  readonly links?: readonly string[];
};

/**
 * A part of a run that is replayed on the classroom projector, taking `durationMs` of real time.
 *
 * `from` and `to` are positions in the list of timeline events: 2.5 is halfway between the third and fourth
 * events. Times are not used, because clocks differ between devices.
 */
export type ProjectorReplay = {
  readonly run: string;
  readonly from: number;
  readonly to: number;
  readonly durationMs: number;
};

/**
 * What the host or a co-host can show enlarged on every projector view: the join code, or evidence of
 * equivocation.
 */
export type ProjectorOverlay = 'code' | 'evidence';

/**
 * A record that this tab rejected an update to the room's signed settings. Repeated rejections from one
 * sender share a record.
 */
export type RejectedRoomUpdate = {
  /**
   * Why the update to the room's settings was rejected:
   * - `forged`: it has no valid signature from the host or a co-host.
   * - `other-host`: it belongs to a different host.
   * - `older`: it is a replay of an old version.
   * - `conflict`: a concurrent change superseded a change made in this tab.
   * - `lost`: changes that this tab made before it was reloaded are missing from the room's settings.
   */
  readonly kind: 'forged' | 'other-host' | 'older' | 'conflict' | 'lost';
  /**
   * The tab that sent the rejected update. If `kind` is `conflict` or `lost`, it is the tab that signed the
   * room's current settings.
   */
  readonly from: string;
  /** The local time in ms since the Unix epoch. */
  readonly atMs: number;
  readonly message: string;
  readonly count: number;
};

/**
 * A peer that failed to authenticate as a tab of this room, or a packet in its name that failed verification.
 * Repeats are merged into one record.
 */
export type AuthFailure = {
  /** The id of the tab that the peer claimed to be. */
  readonly node: string;
  /**
   * Why the peer failed to authenticate:
   * - `identity-mismatch`: the peer's key does not match its id.
   * - `proof-invalid`: its identity proof was not signed with that key.
   * - `proof-replayed`: the proof was made for a different link.
   * - `fingerprint-swapped`: the two sides see different certificates, which indicates a man in the middle.
   * - `proof-refused`: the peer rejected this tab's proof.
   *
   * Or how a packet relayed by the server was tampered with, which leaves the link up:
   * - `changed`: it was modified.
   * - `late`: it arrived twice, or after a later one.
   * - `misdirected`: it names the wrong sender or recipient.
   */
  readonly problem:
    | 'identity-mismatch'
    | 'proof-invalid'
    | 'proof-replayed'
    | 'fingerprint-swapped'
    | 'proof-refused'
    | 'changed'
    | 'late'
    | 'misdirected';
  /**
   * The tab that forwarded the signaling messages for this link, or null if they came through the signaling
   * server.
   */
  readonly via: string | null;
  /** The local time in ms since the Unix epoch. */
  readonly atMs: number;
  readonly count: number;
};

/**
 * Why a scripted classroom scenario has paused the cluster. It waits either for answers to a poll, or for
 * users to submit a command on each side of a partition.
 */
export type PauseReason = 'poll' | 'commands';

/** What students may do: nothing, crash and restart their own node, or use all the controls of a lesson. */
export type StudentPermissions = 'nothing' | 'own-node' | 'everything';

/**
 * Describes one kind of Byzantine behaviour, such as equivocation, that a node shows or has shown in the
 * current run.
 */
export type ByzantineNodeInfo = {
  readonly node: string;
  readonly strategy: ByzantineStrategy;
  /**
   * True if everyone in the room has been shown that the node is Byzantine. Otherwise only the node's own tab
   * and the tab that made it Byzantine know.
   */
  readonly revealed: boolean;
  /** True if the Byzantine behaviour was made public and has since stopped. */
  readonly ended: boolean;
  /**
   * True if this tab may stop the node's Byzantine behaviour. A student cannot stop behaviour that the host
   * enabled.
   */
  readonly canEnd: boolean;
};

/**
 * Suggested values that any user can submit to the cluster with one click. `topic` says what they are about.
 * If `allowFreeText` is true, users may also type their own.
 */
export type SuggestedCommandValues = {
  readonly topic: string;
  readonly values: readonly string[];
  readonly allowFreeText: boolean;
};

export type RoomInfo = {
  readonly code: string;
  readonly host: boolean;
  readonly coHost: boolean;
  /**
   * True if this tab may control the cluster: it is the host or a co-host, or students have full permissions.
   */
  readonly canControl: boolean;
  readonly studentPermissions: StudentPermissions;
  /** The preset values, or null if none have been set. */
  readonly presets: SuggestedCommandValues | null;
  /** Words that are redacted on every screen. */
  readonly hiddenWords: readonly string[];
  /**
   * Identifies the room's host by a prefix of the hash of its public key. The invite link and QR code contain
   * it. Null until this tab has received the room's settings.
   */
  readonly hostKey: string | null;
  /**
   * How this tab learned the host's key: it is its own, it came from the invite link, or it was trusted on
   * first use. Null if the key is unknown.
   */
  readonly trust: 'own' | 'link' | 'first-use' | null;
  /** True if the invite link named one host but the server connected this tab to another host's room. */
  readonly hostMismatch: boolean;
  /** The version number of the room's shared settings, or 0 until this tab has received them. */
  readonly version: number;
  readonly rejectedUpdates: readonly RejectedRoomUpdate[];
  /** The most recent peer authentication failures, oldest first. */
  readonly authFailures: readonly AuthFailure[];
  readonly server: 'online' | 'connecting' | 'offline';
  /** False if the host has stopped signaling, so that all tabs run without the server. */
  readonly signalingEnabled: boolean;
  /** The current poll, or null if there is none. */
  readonly poll: PollInfo | null;
  /**
   * The replay that the classroom projector shows instead of the live run, or null if there is none. `by` is
   * the tab that started it. `serial` tells consecutive replays apart.
   */
  readonly projectorReplay: (ProjectorReplay & { readonly by: string; readonly serial: number }) | null;
  /** The overlay that the host or a co-host is showing on every projector view, or null. */
  readonly projectorOverlay: ProjectorOverlay | null;
  /** The protocol of the current or most recent run, or null if there has been no run. */
  readonly lastProtocol: string | null;
  readonly tabs: readonly TabInfo[];
  /** Tabs that were removed from the room and can be readmitted. */
  readonly removed: readonly Pick<TabInfo, 'id' | 'name'>[];
  /** The names of room members that this tab cannot reach over the network. */
  readonly unreachable: readonly string[];
  /**
   * The Byzantine nodes that this tab may know about: those made public, its own node, and those that it made
   * Byzantine. A node appears once for each of its strategies.
   */
  readonly byzantineNodes: readonly ByzantineNodeInfo[];
};

/**
 * Describes the log from which a cluster was restarted after losing its majority. `node` had the entries up
 * to `lastIndex`; it is unknown whether those after `committedIndex` were committed.
 */
export type UnsafeRecoveryResult = {
  readonly run: string;
  readonly node: string;
  readonly lastIndex: number;
  readonly committedIndex: number;
};

export type ClusterStatus = {
  readonly protocol: string | null;
  /** The full options of the running protocol, or null if they are unknown or nothing is running. */
  readonly options: unknown;
  /**
   * The id of the protocol run that this tab displays. It is the run that the tab takes part in, unless the
   * user has selected another.
   */
  readonly run: string | null;
  /** The group's name, such as `Group 1`, or null if the run spans the whole room. */
  readonly group: string | null;
  /**
   * True if this tab's node takes part in the run, as a voter or not. It can be false only when the room is
   * split into groups.
   */
  readonly isMember: boolean;
  readonly running: boolean;
  /**
   * This node's role: `follower`, `pre-candidate`, `candidate`, `leader`, `learner`, or `client` for a
   * non-voter. Null if there is no run or the run belongs to another group.
   */
  readonly role: string | null;
  readonly epoch: number;
  /**
   * The leader that this node follows or, for a non-voter, the current leader. Null if that node has crashed
   * or left.
   */
  readonly leader: string | null;
  readonly lastIndex: number;
  readonly commitIndex: number;
  readonly appliedIndex: number;
  readonly digest: string | null;
  readonly voters: readonly string[];
  /**
   * The new voter set during a membership change. Until the change completes, decisions need a majority of
   * both sets.
   */
  readonly incoming: readonly string[];
  /** Nodes that are catching up with the log before they become voters. */
  readonly learners: readonly string[];
  /** The latest state summary that each node sent to the room, by node id. */
  readonly nodes: { readonly [node: string]: NodeSummary };
  /**
   * Set if this run was created by an unsafe recovery from one node's log after an earlier run lost its
   * majority. Null if the run started empty.
   */
  readonly recoveredFrom: UnsafeRecoveryResult | null;
  readonly pace: number;
  readonly paused: boolean;
  /**
   * The kind of protocol event, such as a vote or a commit, at which the run will pause automatically. Null
   * if no such pause is pending.
   */
  readonly until: PauseTrigger | null;
  /**
   * Why the run paused automatically: it reached a chosen protocol event, or a scripted scenario is waiting
   * for the class. Null if it is running or was paused manually.
   */
  readonly stoppedAt: PauseTrigger | PauseReason | null;
  /**
   * The number of trace events that this tab has seen. Pass it to `trace` as `since` to get only newer
   * events.
   */
  readonly traceCursor: number;
};

/**
 * An injected fault: either a network fault or Byzantine behaviour (see `ByzantineApi`). A network fault
 * affects messages from one node to another, where `'*'` matches every node. Its probability defaults to 1
 * and its delay to 100 ms.
 */
export type Fault = FaultInput | ByzantineFaultInput;

/** An active fault and the number of messages that it has affected. */
export type ActiveFault = FaultWithId & { readonly touched: number };

/**
 * A request to advance a paused run by one step:
 * - `deliver`, `lose`: deliver or drop one message that is pending at `node`.
 * - `fire`: fire a timer of a protocol instance (default `server`).
 * - `until`: run until the next event of this kind, such as a commit, and pause. This also works while
 *   running.
 *
 * `kind` is the message's type, which is used only to describe the step in the action log.
 */
export type ManualStepRequest =
  | { readonly node: string; readonly deliver: string; readonly kind?: string }
  | { readonly node: string; readonly lose: string; readonly kind?: string }
  | { readonly node: string; readonly fire: string; readonly instance?: string }
  | { readonly until: PauseTrigger };

/** One line of the operation history: an invocation or its completion. */
export type OperationHistoryEvent = HistoryLine;

/**
 * The result of checking a run's invariants against the states that its nodes report. Reports from the known
 * Byzantine nodes in `excluded` are ignored (see docs/api.md for the exception). `missing` counts the reports
 * that have not arrived yet, which could still reveal a violation.
 */
export type SafetyReport = Judged & {
  readonly run: string;
  /** The number of Byzantine nodes that the protocol tolerates with this number of voters. */
  readonly byzantineTolerated: number;
  readonly excluded: readonly string[];
};

/**
 * Options for `start`. `voters` defaults to the first nine present tabs, in the order in which they joined.
 */
export type StartOptions = {
  readonly protocol: string;
  readonly voters?: readonly string[];
  readonly options?: Json;
};

/**
 * Injects faults into a protocol run, by default the one that this tab displays. Calls reject with `not-host`
 * if this tab may not control the cluster. Faults of kind `byzantine` are passed on to `ByzantineApi` and use
 * the node's id as their fault id.
 */
export interface FaultsApi {
  /**
   * Replaces the current faults and resolves to the new fault ids, in order. Byzantine behaviour is not
   * affected.
   */
  set(faults: readonly Fault[], run?: string): Promise<readonly string[]>;
  add(fault: Fault, run?: string): Promise<string>;
  /** Removes the fault with this id, whichever run it belongs to. */
  remove(id: string): Promise<void>;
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
}

/**
 * The latest state summary that a node sent to the room.
 *
 * - `applied`: the index of the last applied entry, and the store's digest at that index.
 * - `decided`: the last few decided commands or broadcasts, or the chosen value, oldest first. Long ones are
 *   truncated.
 * - `tally`: the most common values that users submitted, with their counts. Only each tab's latest value is
 *   counted.
 */
export type NodeSummary = {
  readonly observation: Observation;
  readonly applied: readonly [index: number, digest: string] | null;
  readonly decided: readonly string[];
  readonly tally: readonly (readonly [words: string, count: number])[];
};

/** The state of one group (one of several concurrent runs), as last reported by its leader. */
export type GroupInfo = {
  readonly run: string;
  readonly number: number;
  /** The display name, such as `Group 1`. */
  readonly name: string;
  readonly protocol: string;
  readonly voters: readonly string[];
  readonly leader: string | null;
  readonly epoch: number;
  readonly lastIndex: number;
  readonly commitIndex: number;
  /** The most recently decided commands, from the node that has decided the most. */
  readonly decided: readonly string[];
  readonly nodes: { readonly [node: string]: NodeSummary };
  readonly pace: number;
  readonly paused: boolean;
  readonly faults: readonly FaultWithId[];
  /** True if this tab's node is a member of the group. */
  readonly own: boolean;
  /** True if this tab is viewing the group. */
  readonly shown: boolean;
};

/** The protocol and options that every group runs. The protocol defaults to Raft. */
export type GroupOptions = { readonly protocol?: string; readonly options?: Json };

/**
 * Splits the room's tabs into groups that each run as an independent cluster. Splitting and stopping require
 * permission to control the cluster (`canControl`).
 */
export interface GroupsApi {
  /** Returns the running groups, ordered by group number. */
  list(): readonly GroupInfo[];
  /**
   * Starts groups and resolves to their run ids. `how` is either a group size, which forms as many groups as
   * the tabs allow, or explicit lists of node ids. Tabs in no group become observers.
   */
  split(how: number | readonly (readonly string[])[], options?: GroupOptions): Promise<readonly string[]>;
  /** Stops one group, or all groups if `run` is omitted. */
  stop(run?: string): Promise<void>;
  /**
   * Switches this tab's view to a group. Without an argument, returns to the tab's own group or the first
   * one.
   */
  show(run?: string): void;
}

/** Manages the room's members. Only the host can appoint and dismiss co-hosts; other tabs get `not-host`. */
export interface MembersApi {
  /**
   * Makes a tab a co-host. A co-host has the host's permissions, except appointing co-hosts and ending the
   * room.
   */
  appoint(node: string): Promise<void>;
  dismiss(node: string): Promise<void>;
  rename(node: string, name: string): Promise<void>;
  /** Removes a tab from the room. It cannot rejoin with the same key unless it is readmitted. */
  remove(node: string): Promise<void>;
  /** Allows a removed tab to join again. */
  readmit(node: string): Promise<void>;
}

/** The value that was chosen, and the node that proposed it. */
export type ChosenValue = { readonly value: Json; readonly by: string };

/** Sends requests to the cluster through one node, and returns their results. */
export interface ClientApi {
  status(): ClusterStatus;
  /** Submits a command to the cluster that this tab belongs to, even if the tab is displaying another one. */
  submit(command: Command): Promise<CommandResult>;
  /**
   * Opens this tab's client session in advance. Opening a session needs a quorum, so without this call a
   * first command could not reach the log while the quorum is lost.
   */
  openSession(): Promise<void>;
  /**
   * Calls `onChange` once when the value at `path`, or its list of children, changes. Resolves to the current
   * contents.
   */
  watch(path: string, onChange: (event: WatchEvent) => void, options?: WatchOptions): Promise<CommandResult>;
  /**
   * Broadcasts a value to every node, if the run uses a broadcast protocol. Resolves to the broadcast's id
   * once this tab's node has accepted it. Each delivery appears as a `delivery` trace event.
   */
  broadcast(value: Json): Promise<BroadcastId>;
  /**
   * Proposes a value, if the run uses a single-value consensus protocol. Resolves to the value that was
   * chosen.
   */
  propose(value: Json): Promise<ChosenValue>;
}

/** Starts and stops runs, changes their speed and membership, and injects faults. */
export interface RunControlApi {
  /** Starts a protocol and resolves to the id of the new run. */
  start(options: StartOptions): Promise<string>;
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
  /**
   * UNSAFE: recovers from the permanent loss of a majority by stopping the run and starting a new one from
   * the most advanced surviving log. Committed commands that are missing from that log are lost. Resolves to
   * a description of the recovered log once the surviving nodes are voters. Requires `canControl`.
   */
  unsafeRecovery(run?: string): Promise<UnsafeRecoveryResult>;
  readonly faults: FaultsApi;
  readonly byzantine: ByzantineApi;
  /** Crashes a node, by default this tab's. The host and co-hosts can crash any node. */
  crash(node?: string): Promise<void>;
  restart(node?: string): Promise<void>;
  /**
   * Shows everyone in the room that a node is Byzantine, until the run ends. Allowed for the host, co-hosts
   * and the node's own tab.
   */
  reveal(node: string, run?: string): Promise<void>;
  /**
   * Removes all faults and breakpoints from a run, restarts its manually crashed nodes, and resumes it at its previous speed.
   */
  clearFaults(run?: string): Promise<void>;
  /**
   * Sets how fast the cluster runs: 1 is real time, and 1/40 is forty times slower. A value above 1 is read
   * as a slowdown factor, so 40 also means 1/40.
   */
  readonly pace: { set(pace: number, run?: string): Promise<void> };
  /** Pauses a run. Every screen displays `reason` as the cause of the pause. */
  pause(run?: string, reason?: PauseReason): Promise<void>;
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
  nodeId(): string;
  room(): RoomInfo;
  /**
   * Makes another tab's node submit a command, and resolves once that node has the result. The result appears
   * only in the trace. Host and co-hosts only.
   */
  submitAt(node: string, command: Command, run?: string): Promise<void>;
  history(): readonly OperationHistoryEvent[];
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
   * Returns the inputs, such as messages and timeouts, that a protocol state machine on this tab's node has
   * received. They can be replayed to reproduce its behaviour. `instance` names the state machine and
   * defaults to `server`.
   */
  inputs(instance?: string): Promise<InputRecording>;
  readonly breakpoints: BreakpointsApi;
  readonly groups: GroupsApi;
  readonly members: MembersApi;
  readonly polls: PollsApi;
  /** Sets what students are allowed to do. Host and co-hosts only. */
  setStudentPermissions(studentPermissions: StudentPermissions): Promise<void>;
  /** Sets the preset values that anyone can submit with one click. Host and co-hosts only. */
  setPresets(presets: SuggestedCommandValues): Promise<void>;
  /** Redacts a word wherever it appears, on every screen. Host and co-hosts only. */
  hideWord(word: string): Promise<void>;
  /** Stops redacting a word. */
  showWord(word: string): Promise<void>;
  /** Ends the room permanently, so that tabs cannot reopen it from their stored state. Host only. */
  endRoom(): Promise<void>;
  /**
   * Disconnects every tab from the signaling server, to show that the cluster runs without it. Requires
   * permission to control the cluster (`canControl`).
   */
  stopSignaling(): Promise<void>;
  /** Reconnects every tab to the signaling server. Requires `canControl`. */
  resumeSignaling(): Promise<void>;
}
