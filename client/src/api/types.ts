import type { Safety as Judged, OperationLine } from '@quorate/shared/check';
import type { BroadcastId, Observation } from '@quorate/shared/core';
import type { ByzantineInput, FaultEntry, FaultInput, Strategy } from '@quorate/shared/faults';
import type { InputRecording, Milestone } from '@quorate/shared/host';
import type { Command, CommandResult, Json, Watched } from '@quorate/shared/store';
import type { TraceEvent } from '@quorate/shared/trace';
import type { Evidence } from './evidence.js';
import type { QuestionInfo, QuestionsApi } from './questions.js';

/**
 * The types of `window.quorate`: what scripts, tests and the screen use to read and drive a room. Documented in
 * docs/api.md. Queries answer at once; whatever changes something answers with a promise.
 */

export type * from './evidence.js';
export type * from './questions.js';
/** What a watch is told, once. */
export type WatchEvent = {
  readonly path: string;
  readonly of: Watched;
  /**
   * The entry of the log that has changed what it watches. Null where the watch is lost, and with it all ephemeral entries of this tab: it was silent
   * for too long, its node has crashed, or the run is over.
   */
  readonly index: number | null;
};
export type WatchOptions = {
  /** `value` when not given. */
  readonly of?: Watched;
  /** How long this tab may be silent before it loses all that it owns, in ms of the lab's time: 10,000 until another time is named. */
  readonly sessionMs?: number;
};

export type { BroadcastId, Command, CommandResult, InputRecording, Json, Strategy };

export const errorCodes = [
  'not-host',
  'not-allowed',
  'removed',
  'ended',
  'bad-link',
  'no-server',
  'is-check',
  'not-running',
  'no-question',
  'question-stands',
  'already-running',
  'in-another-group',
  'not-in-room',
  'watching',
  'crashed',
  'timeout',
  'busy',
  'stopped',
  'majority-here',
  'session-expired',
  'too-large',
  'bad-command',
  'bad-options',
  'bad-voters',
  'unsupported',
  'another-under-way',
  'not-caught-up',
  'not-transferred',
  'bad-fault',
  'bad-pace',
  'bad-step',
  'not-paused',
  'nothing-waits',
  'not-first',
  'unknown-node',
  'unknown-protocol',
  'unknown-room',
  'room-full',
  'bad-name',
  'name-taken',
  'unreachable',
  'version-mismatch',
  'succeeded',
  'browser-refused',
  'browser-silent',
  'worker-failed',
  'load-failed',
  'internal',
] as const;
export type QuorateErrorCode = (typeof errorCodes)[number];

/** Whose traces a page shows: nobody's, its own node's, or those of all that take part in the run in view. */
export type Shown = 'nothing' | 'own' | 'run';

/** How two tabs reach each other: by WebRTC, directly or by way of a TURN server, or through the signaling server. */
export type LinkPath = 'direct' | 'turn' | 'relayed';

/** Presence of a tab, as this tab knows it. A closed tab has crashed; `left` is only who pressed Leave. */
export type TabInfo = {
  readonly id: string;
  /** Unique among the room's nodes: a second Ada is "Ada (2)". */
  readonly name: string;
  /** The name without that suffix; present only if one was added. */
  readonly chosenName?: string;
  readonly self: boolean;
  readonly host: boolean;
  readonly coHost: boolean;
  readonly watching: boolean;
  /** This tab's link to it: its path while it is up, `self` for this tab, `indirect` where it is here and reached over other tabs alone. */
  readonly link: 'self' | 'connecting' | LinkPath | 'backoff' | 'silent' | 'indirect' | 'closed';
  readonly presence: 'here' | 'crashed' | 'left';
  /** The state of its lab: no run, running, crashed by button. */
  readonly lab: 'idle' | 'running' | 'crashed';
  readonly hidden: boolean;
  readonly browser: string;
  readonly roundTripMs: number | null;
  /** The ids it says it is linked to, where it has told. */
  readonly links?: readonly string[];
  /** Those of them that are not direct. */
  readonly detours?: readonly { readonly to: string; readonly by: Exclude<LinkPath, 'direct'> }[];
};

/**
 * A while of a run that goes by once more on every wall, within `forMs` of a person's time; a moment, where it begins and ends at once. `from` and `to`
 * are places on the line of the story's moments, which is the same on every screen, unlike their clocks: 2.5 is half way from the third to the fourth.
 */
export type Replayed = {
  readonly run: string;
  readonly from: number;
  readonly to: number;
  readonly forMs: number;
};

/** What host and co-hosts can send to every wall in large: how to come in, or who has said two things. */
export type Enlarged = 'code' | 'evidence';

/** A version or change of the room document that was refused, the newest last; what the same tab does again counts as one. */
export type Refused = {
  /**
   * `forged`: no signature of host or co-host holds for it. `other-host`: another host's. `older`: replayed. `overtaken`: a
   * change made here that another one has beaten. `lost`: changes of an earlier life of this tab that the room does not hold.
   */
  readonly kind: 'forged' | 'other-host' | 'older' | 'overtaken' | 'lost';
  /** The tab that sent it; for `overtaken` and `lost`, the signer of the version that stands now. */
  readonly from: string;
  /** Ms since 1970, of this machine. */
  readonly atMs: number;
  readonly message: string;
  readonly times: number;
};

/** Somebody who was reached as a tab of this room and was not taken for it, or a packet in its name that was not believed. The same again counts as one. */
export type Unproven = {
  /** The tab that it was to be. */
  readonly node: string;
  /**
   * `identity-mismatch`: its key is another than that of this id. `proof-invalid`: it has not signed with that key.
   * `proof-replayed`: its proof was made for another link. `fingerprint-swapped`: the two see different certificates, so somebody
   * between them reads along. `proof-refused`: the other side did not take this tab for itself. The last three leave the link
   * up: the relay has `changed` a packet, brought it `late` (again, or after a later one), or `misdirected` it.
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
  /** The tab that passed on the signals which led there; null: they came by the signaling server. */
  readonly via: string | null;
  /** Ms since 1970, of this machine. */
  readonly atMs: number;
  readonly times: number;
};

/** What a story has a run stand still for: a question to everybody, or a word from each side. */
export type PauseReason = 'question' | 'words';

/** Students' rights: none, to crash and restart their own node, or all that a lesson takes. */
export type Students = 'nothing' | 'own-node' | 'everything';

/** A node that lies in a run that is on, or has lied, and one way in which it does. */
export type LiarInfo = {
  readonly node: string;
  readonly strategy: Strategy;
  /** Everybody knows. Else it is a secret of its own tab and of whoever has set it: for their private controls alone. */
  readonly revealed: boolean;
  /** It was revealed, and does so no more: there is nothing to end. */
  readonly ended: boolean;
  /** This tab may end it: a student not what the host has set. */
  readonly mayEnd: boolean;
};

/** Words that everybody can say by one press: `about` says what about. `typing`: people may write others beside them. */
export type Words = { readonly about: string; readonly ready: readonly string[]; readonly typing: boolean };

export type RoomInfo = {
  readonly code: string;
  readonly host: boolean;
  readonly coHost: boolean;
  /** This tab may drive the lab: as host, as co-host, or since students may do everything. */
  readonly mayDrive: boolean;
  readonly students: Students;
  /** Null before anybody has set them. */
  readonly words: Words | null;
  /** Words that every screen covers. */
  readonly hiddenWords: readonly string[];
  /** The beginning of the host's node id, which is a hash of its key: what link and QR code carry; null before the document has come. */
  readonly hostKey: string | null;
  /** How this tab knows that key: its own, from the link, or from whoever told first; null where it knows none. */
  readonly trust: 'own' | 'link' | 'first-use' | null;
  /** The link named a host, and the server led this tab to tabs of another one. */
  readonly astray: boolean;
  /** The version of the room document; 0 before one has come. */
  readonly version: number;
  readonly refused: readonly Refused[];
  /** The last of those who could not prove to be the tab that they were reached as; the newest last. */
  readonly unproven: readonly Unproven[];
  readonly server: 'online' | 'connecting' | 'offline';
  /** False: the host has stopped introductions, and all tabs do without the server. */
  readonly introductions: boolean;
  /** What everybody is asked; null: nothing. */
  readonly question: QuestionInfo | null;
  /** What host or co-host, whose tab is `by`, shows on every wall in the place of now; `serial` tells one from the next. Null: nothing. */
  readonly replayed: (Replayed & { readonly by: string; readonly serial: number }) | null;
  /** What host or co-host has every wall show in large; null: nothing. */
  readonly enlarged: Enlarged | null;
  /** The protocol that the room runs, or ran last; null: none yet. */
  readonly lastProtocol: string | null;
  readonly tabs: readonly TabInfo[];
  /** Tabs that were removed, and can be let in again. */
  readonly removed: readonly Pick<TabInfo, 'id' | 'name'>[];
  /** The names of those who are in the room, and to whom the network gives no way from here. */
  readonly unreached: readonly string[];
  /**
   * The liars that this tab may know: all that are revealed, its own node, and those that it has set. One that lies in several ways
   * stands here once for each.
   */
  readonly liars: readonly LiarInfo[];
};

/** Entries up to `lastIndex` were kept by `node`; beyond `committedIndex` nobody knows whether they had been committed. */
export type Salvaged = {
  readonly run: string;
  readonly node: string;
  readonly lastIndex: number;
  readonly committedIndex: number;
};

export type Status = {
  readonly protocol: string | null;
  /** All options that the protocol runs with; null where that is not known, or nothing runs. */
  readonly options: unknown;
  /** The run that this tab looks at: its own, unless it has picked another. */
  readonly run: string | null;
  /** `Group 1`, where that run is a group's; null where it is the whole room's. */
  readonly group: string | null;
  /** This tab's node takes part in it: in a run of the whole room each does, with a vote or without. */
  readonly takesPart: boolean;
  readonly running: boolean;
  /** This node's role (`follower`, `pre-candidate`, `candidate`, `leader`, `learner`); `client` where it has no vote; null without a run, and of another group's. */
  readonly role: string | null;
  readonly reign: number;
  /** The node that this one follows; without a vote, the one that leads. Null where that node has crashed or is gone. */
  readonly leader: string | null;
  readonly lastIndex: number;
  readonly commitIndex: number;
  readonly appliedIndex: number;
  readonly digest: string | null;
  readonly voters: readonly string[];
  /** The next voters while they change: until both sets agree, it takes a majority of each. */
  readonly incoming: readonly string[];
  /** Nodes that catch up with the log before they vote. */
  readonly learners: readonly string[];
  /** What each node last told everybody of itself, by its id. */
  readonly nodes: { readonly [node: string]: NodeSummary };
  /** UNSAFE: this run goes on from what one node kept of an older one, whose majority had gone; null where it began with nothing. */
  readonly salvaged: Salvaged | null;
  readonly pace: number;
  readonly paused: boolean;
  /** The milestone at which it pauses again by itself; null where it just runs, or stands still. */
  readonly until: Milestone | null;
  /** The milestone at which it stands still, or what for; null where somebody has just paused it, and where it runs. */
  readonly stoppedAt: Milestone | PauseReason | null;
  /** How many trace events this tab has seen: what to give `trace` as `since` the next time. */
  readonly traced: number;
};

/**
 * A fault of the lab on messages from one node to another, `'*'` for every node; rates default to 1, `ms` to 100. Or a node that
 * lies (`byzantine`), see `LiesApi`.
 */
export type Fault = FaultInput | ByzantineInput;

/**
 * The next thing to happen in a paused lab, at `node`: a message that waits there is delivered, or lost, by its id in the trace, or a timer
 * of an instance (`server` if none is named) fires. Or, paused or not, everything goes on to the next milestone, and pauses there.
 * `kind`: of the message, for whoever reads later what was done.
 */
export type StepInput =
  | { readonly node: string; readonly deliver: string; readonly kind?: string }
  | { readonly node: string; readonly lose: string; readonly kind?: string }
  | { readonly node: string; readonly fire: string; readonly instance?: string }
  | { readonly until: Milestone };

/** A line of the history: an invocation, or how it ended. */
export type HistoryLine = OperationLine;

/**
 * The verdict on a run's rules, by the reports of all its nodes, held together. `leftOut`: the liars that are revealed, or
 * proved by what they have signed, whose reports are discounted (docs/api.md has the exception).
 * `missing`: reports that this tab lacks; above 0, no `holds` is complete.
 */
export type Safety = Judged & {
  readonly run: string;
  /** How many liars the protocol bears with so many voters. */
  readonly liarsTolerated: number;
  readonly leftOut: readonly string[];
};

/** Options of `start`. Without `voters`: all tabs present, in the order of joining, at most nine. */
export type StartOptions = {
  readonly protocol: string;
  readonly voters?: readonly string[];
  readonly options?: Json;
};

/**
 * Faults of the lab, of the run that this tab looks at where none is named. The host's; others get `not-host`. One of kind `byzantine` is
 * passed on to `lies`, and goes by the liar's id.
 */
export interface FaultsApi {
  /** Replaces the faults there were; answers with the new ids, in order. Whoever lies goes on lying. */
  set(faults: readonly Fault[], run?: string): Promise<readonly string[]>;
  add(fault: Fault, run?: string): Promise<string>;
  /** Ends a fault of whichever run. */
  remove(id: string): Promise<void>;
  clear(run?: string): Promise<void>;
}

/** Liars that collude under one `plan`, 1 when not given, act together. */
export type LieOptions = { readonly plan?: number | undefined; readonly run?: string | undefined };

/**
 * Lies, of which only the liar is told. Host and co-hosts make any voter lie; everybody else their own node, where they may crash
 * it.
 */
export interface LiesApi {
  /** Makes a node lie in one more way, until it is ended or the run is. */
  add(node: string, strategy: Strategy, options?: LieOptions): Promise<void>;
  /** Ends one way in which a node lies, or all of them. */
  remove(node: string, strategy?: Strategy, run?: string): Promise<void>;
}

/**
 * What a node last told everybody of itself. `applied`: the last entry that its store has applied, and the store's digest after it.
 * `decided`: the last words decided, the newest last: a few commands or broadcasts, or the value that is chosen; long ones are cut.
 * `tally`: of what tabs have said to all through a log, each one's last words: those of most, with how many have said them.
 */
export type NodeSummary = {
  readonly observation: Observation;
  readonly applied: readonly [index: number, digest: string] | null;
  readonly decided: readonly string[];
  readonly tally: readonly (readonly [words: string, count: number])[];
};

/** One of several runs side by side, as its leader last told. */
export type GroupInfo = {
  readonly run: string;
  readonly number: number;
  /** `Group 1`. */
  readonly name: string;
  readonly protocol: string;
  readonly voters: readonly string[];
  readonly leader: string | null;
  readonly reign: number;
  readonly lastIndex: number;
  readonly commitIndex: number;
  /** As whoever has decided most tells it. */
  readonly decided: readonly string[];
  readonly nodes: { readonly [node: string]: NodeSummary };
  readonly pace: number;
  readonly paused: boolean;
  readonly faults: readonly FaultEntry[];
  /** This tab's node takes part in it. */
  readonly own: boolean;
  /** This tab looks at it. */
  readonly shown: boolean;
};

/** The protocol of every group: Raft where nothing is said. */
export type GroupOptions = { readonly protocol?: string; readonly options?: Json };

/** Several runs at once, each with its own tabs, leader, faults and pace. Splitting and stopping are the host's. */
export interface GroupsApi {
  /** The groups that run, by their numbers. */
  list(): readonly GroupInfo[];
  /**
   * Starts groups of so many tabs each, as many as there are tabs for, or these: lists of node ids. Who is in none watches.
   * Answers with their runs' ids.
   */
  split(how: number | readonly (readonly string[])[], options?: GroupOptions): Promise<readonly string[]>;
  /** Stops one group, or all of them. */
  stop(run?: string): Promise<void>;
  /** Makes this tab look at a group; without one at its own again, or the first. */
  show(run?: string): void;
}

/** Tabs of the room. Appointing and dismissing are the host's; others get `not-host`. */
export interface MembersApi {
  /** Makes a tab co-host: it may do all that the host may, but for appointing others and ending the room. */
  appoint(node: string): Promise<void>;
  dismiss(node: string): Promise<void>;
  rename(node: string, name: string): Promise<void>;
  /** Sends a tab away. It can't come back under the same key, unless it is let in again. */
  remove(node: string): Promise<void>;
  /** Lets a tab that was removed in again. */
  readmit(node: string): Promise<void>;
}

/** The chosen value, and the node that had proposed it. */
export type Choice = { readonly value: Json; readonly by: string };

/** `window.quorate`. Queries answer at once; actions reject with a `QuorateError`. */
export interface QuorateApi {
  nodeId(): string;
  room(): RoomInfo;
  status(): Status;
  /** Starts a protocol; answers with the run's id. */
  start(options: StartOptions): Promise<string>;
  /** Ends the run that this tab looks at, or the one that is named. So do all calls below that take a `run`. The host's. */
  stop(run?: string): Promise<void>;
  /** Makes these nodes the voters: newcomers catch up first. Resolves once they are. The host's. */
  reconfigure(voters: readonly string[], run?: string): Promise<void>;
  /** Lets this voter lead. Resolves once it does. The host's. */
  transferLeadership(to: string, run?: string): Promise<void>;
  /**
   * UNSAFE, for when a majority has gone for good: ends the run and begins a new one with the most advanced log that is left.
   * Commands that were committed and are not in it are lost. Resolves with what was kept, once the nodes that are left vote. The host's.
   */
  salvage(run?: string): Promise<Salvaged>;
  /** To the cluster that this tab takes part in, whatever it looks at. */
  submit(command: Command): Promise<CommandResult>;
  /** Opens this tab's session, as its first command would. So that one can be written at once, also where too few are left to decide anything. */
  openSession(): Promise<void>;
  /** Has another tab's node submit a command. Resolves once it was answered there; the answer shows in what the nodes tell. The host's and co-hosts'. */
  submitAt(node: string, command: Command, run?: string): Promise<void>;
  /** Has `told` called once what stands at `path`, or right below it, has changed. Resolves with what is there now. */
  watch(path: string, told: (event: WatchEvent) => void, options?: WatchOptions): Promise<CommandResult>;
  /**
   * Where the protocol is a broadcast: gives this value to every node of the run. Resolves with its name once this tab's
   * node has taken it on; that a node delivers it is a trace event `delivery`.
   */
  broadcast(value: Json): Promise<BroadcastId>;
  /** Where the protocol decides on one value of all that are proposed: proposes this one, and resolves with what was chosen. */
  propose(value: Json): Promise<Choice>;
  history(): readonly HistoryLine[];
  /** The verdict of all nodes' reports on the rules of a run; null where nothing runs, or nothing was judged. */
  safety(run?: string): Safety | null;
  /**
   * The trace events that this tab holds, or those after number `since` of them. Where the Stage is not shown, the first call begins to follow other
   * nodes: call again.
   */
  trace(since?: number): readonly TraceEvent[];
  /**
   * The nodes that have contradicted themselves, as far as this tab has heard: by two signed statements, which this tab has checked and anybody can
   * (docs/evidence.md), or, where nothing is signed, by what two nodes say that it told them. In the order in which it came.
   */
  evidence(): readonly Evidence[];
  /** The inputs of an instance of this tab's node, `server` if none is named: the protocol's Process can run them again. */
  inputs(instance?: string): Promise<InputRecording>;
  readonly faults: FaultsApi;
  readonly lies: LiesApi;
  readonly groups: GroupsApi;
  readonly members: MembersApi;
  readonly questions: QuestionsApi;
  /** Says what students may do. The host's, and a co-host's. */
  permit(students: Students): Promise<void>;
  /** Sets the words that everybody can say by one press. The host's, and a co-host's. */
  setWords(words: Words): Promise<void>;
  /** Has every screen cover a word, wherever it stands. The host's, and a co-host's. */
  hideWord(word: string): Promise<void>;
  /** Has them show it again. */
  showWord(word: string): Promise<void>;
  /** Ends the room for good: no tab that has heard of it revives it. The host's. */
  endRoom(): Promise<void>;
  /** This tab's node, or for host and co-hosts any. */
  crash(node?: string): Promise<void>;
  restart(node?: string): Promise<void>;
  /** Tells everybody how a node lies, until the run ends. Host and co-hosts, and whoever's node it is. */
  reveal(node: string, run?: string): Promise<void>;
  /** Ends all faults of a run, restarts what was crashed by button in it, resumes at the pace there was. */
  calm(run?: string): Promise<void>;
  /** 1 is real time, 1/40 forty times slower. */
  readonly pace: { set(pace: number, run?: string): Promise<void> };
  /** `reason`: what all screens say that it stands still for. */
  pause(run?: string, reason?: PauseReason): Promise<void>;
  resume(run?: string): Promise<void>;
  /** Makes every tab give up its connection to the signaling server, which still serves pages. The host's. */
  stopIntroductions(): Promise<void>;
  /** Makes every tab take it up again. The host's. */
  resumeIntroductions(): Promise<void>;
  /**
   * While the lab is paused: lets one message be delivered or one timer fire, or lets all go on until somebody votes or
   * commits. The first two resolve once it has happened, the last once the lab goes on. The host's.
   */
  step(next: StepInput, run?: string): Promise<void>;
}
