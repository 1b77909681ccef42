import type { ReadonlySignal } from '@preact/signals';
import type { Fault } from '@quorate/shared/faults';
import type { TraceEvent } from '@quorate/shared/trace';
import type {
  ClusterStatus,
  EquivocationEvidence,
  GroupInfo,
  ProjectorOverlay,
  ProjectorReplay,
  QuorateApi,
  QuorateErrorCode,
  RoomInfo,
  TraceScope,
} from '../api/types.js';
import type { RecordedRun } from '../cluster/recordings/index.js';
import type { NodeFailure } from '../node/index.js';

/** An active fault and the number of messages that it has affected. */
export type ActiveFault = { readonly id: string; readonly fault: Fault; readonly touched: number };

/**
 * A room and the user name under which this browser joined it earlier. It is stored so that the user can
 * rejoin.
 */
export type StoredIdentity = {
  readonly room: string;
  readonly name: string;
  readonly lastUsedMs: number;
  /** True if another tab of this browser is using the name. Absent if that cannot be determined. */
  readonly held?: boolean;
};

/** An error to show to the user. `code` selects the translated message. */
export type AppError = {
  readonly code: QuorateErrorCode;
  readonly message: string;
  /** When the reported event happened, in ms since the Unix epoch, if the message should show it. */
  readonly atMs?: number | null;
};

/**
 * A non-fatal warning for the user, such as that the browser cannot connect to any peer or that another tab
 * runs a different version.
 */
export type AppNotice =
  | 'server-upgraded'
  | 'load-failed'
  | 'no-links'
  | 'not-persisted'
  | 'room-discarded'
  | 'mixed-versions'
  | 'packet-too-large';

/** The user's progress in a challenge, a puzzle that is solved in a simulated cluster. */
export type ChallengeState = {
  readonly name: string;
  /** The names of all challenges, in order. */
  readonly all: readonly string[];
  /** The panel to display below the nodes, if any. */
  readonly shows: 'leases' | 'deliveries' | null;
  /** The ids of the nodes that the challenge is about. */
  readonly actors: readonly string[];
  readonly moves: readonly string[];
  /** The moves that the user has made so far, as indexes into the challenge's list of available `moves`. */
  readonly done: readonly number[];
  readonly isPlaying: boolean;
  /** Whether the challenge is still open, solved or lost, and which trace event decided the result. */
  readonly verdict: {
    readonly state: 'open' | 'solved' | 'lost';
    readonly reason: string | null;
    readonly decisiveEvent?: { readonly event: TraceEvent; readonly nodes: readonly string[] } | undefined;
  };
  /** The number of attempts so far. */
  readonly attempts: number;
};

/**
 * The result of grading a student's challenge solution by replaying it. `mismatch`: its moves do not solve
 * the challenge. `error`: the replay threw.
 */
export type SubmissionGrade = 'pending' | 'solved' | 'mismatch' | 'error';

/**
 * One row of the teacher's grading table: a student's challenge solution with its grade and a link to its
 * replay, or the reason why the pasted line cannot be read.
 */
export type SubmissionRow = { readonly name: string } & (
  | {
      readonly challenge: string;
      readonly why: string;
      readonly link: string;
      readonly grade: SubmissionGrade;
    }
  | { readonly problem: 'damaged' | 'homework' | 'otherVersion'; readonly excerpt: string }
);

/**
 * The challenge solutions that a teacher pasted for grading. `omitted` counts the lines that exceeded the
 * limit for one paste.
 */
export type GradedSubmissions = { readonly rows: readonly SubmissionRow[]; readonly omitted: number };

/**
 * The controls of a simulated cluster that runs entirely in this page, either as a free playground or as a
 * challenge.
 */
export type PlaygroundControls = ChallengeControls | FreePlaygroundControls;

/** Navigation between the playground, the challenges and the quiz. */
export interface PlaygroundNavigation {
  open(challenge: string): Promise<void>;
  openAnswers(): Promise<void>;
  /** Opens a playground that simulates the given number of tabs. */
  openPlayground(tabs?: number): Promise<void>;
  /** Opens the quiz, in which a student plays one node and chooses its response to each incoming message. */
  openQuiz(): Promise<void>;
}

/**
 * A user's action in the playground, recorded as a call to the `quorate` API such as `crash` or `faults.add`.
 */
export type PlaygroundAction = {
  readonly atMs: number;
  readonly action: string;
  readonly args: readonly unknown[];
};

/** The application interface for one branch (an alternative history) of a simulated run. */
export interface PlaygroundBranchApp extends App {
  /** Converts a time on this page's clock to the simulation time that was displayed then. */
  simulationTimeAt(wallMs: number): number;
}

/** One branch of a playground run: a copy of the run that diverges at an earlier time. */
export type PlaygroundBranch = {
  readonly id: number;
  /** Null if the branch's simulation has been unloaded because it was not viewed recently. */
  readonly app: PlaygroundBranchApp | null;
  readonly isShown: boolean;
  /** The id of the parent branch, or null for the original run. */
  readonly from: number | null;
  /**
   * The first difference from the parent branch: a user action that this branch adds or, if `isLeftOut` is
   * true, omits. Null if there is no difference yet.
   */
  readonly change: (PlaygroundAction & { readonly isLeftOut: boolean }) | null;
};

/** Lets students submit their challenge solutions and teachers grade them. */
export interface ChallengeSubmissions {
  /** The student's name, or an empty string if none was entered. */
  readonly name: string;
  /**
   * Restarts the challenge for the named student. Each name gets its own variant of the challenge, and an
   * empty name gets the default one.
   */
  playAs(name: string): Promise<void>;
  /** Encodes the student's moves and explanation as one line of text to send to the teacher. */
  encodeSubmission(why: string): string;
  /** The students' graded challenge solutions, or null unless this is the teacher's page. */
  readonly answers: ReadonlySignal<GradedSubmissions> | null;
  /** Grades the student solutions in the pasted text and shows them in place of any earlier ones. */
  readAnswers(pasted: string): Promise<void>;
}

/**
 * The controls of the playground, a simulated cluster for free experiments. The user can go back to any
 * earlier time and continue from there in a new branch.
 */
export interface FreePlaygroundControls extends PlaygroundNavigation {
  readonly challenge: null;
  readonly tabs: number;
  /** All branches, in order of creation. */
  readonly branches: ReadonlySignal<readonly PlaygroundBranch[]>;
  /**
   * True if the history of user actions has grown too long to be saved in the page's URL. The URL then keeps
   * the last history that fitted.
   */
  readonly isTooLong: ReadonlySignal<boolean>;
  /** Returns how many ms the simulation's clock is behind this page's clock. */
  behindMs(): number;
  /** Returns the user's actions in the displayed branch's current run, oldest first. */
  actions(): readonly PlaygroundAction[];
  /** Whether the simulation pauses at the next invariant violation. */
  readonly pausesOnViolation: ReadonlySignal<boolean>;
  setPauseOnViolation(isWanted: boolean): void;
  /**
   * Creates a paused copy (branch) of the simulation as it was at `wallMs`, an earlier time on this page's
   * clock.
   */
  branchAt(wallMs: number): Promise<void>;
  /**
   * Creates a copy (branch) of the simulation in which the given user action never happened, and runs it to
   * the current time.
   */
  branchWithout(action: PlaygroundAction): Promise<void>;
  /** Undoes the user's last action by creating a copy (branch) of the simulation from just before it. */
  undo(): Promise<void>;
  show(branch: number): Promise<void>;
}

/** The controls of a challenge, in which the user must reach a goal in a simulated cluster. */
export interface ChallengeControls extends PlaygroundNavigation, ChallengeSubmissions {
  /** The challenge's progress, or null until it has started. */
  readonly challenge: ReadonlySignal<ChallengeState | null>;
  /**
   * Plays the move with this index. Does nothing if another move is still playing or the index is invalid.
   */
  playMove(move: number): Promise<void>;
  /** Undoes the last move. */
  undo(): Promise<void>;
  restart(): Promise<void>;
}

/**
 * The interface between the views and the rest of the application. Both a live node and an in-page simulation
 * implement it.
 */
export interface App {
  readonly page: ReadonlySignal<'home' | 'joining' | 'room' | 'error'>;
  readonly problem: ReadonlySignal<AppError | null>;
  /** A warning to show at the top of the page while in a room. */
  readonly notice: ReadonlySignal<AppNotice | null>;
  /**
   * The failure that stopped this tab's node, or null. Absent on pages that run no real node, such as a
   * simulation.
   */
  readonly nodeFailure?: ReadonlySignal<NodeFailure | null>;
  /** Discards this tab's identity and disk, and joins the room again under the same name. */
  joinAsNewNode?(): Promise<void>;
  /** A description of what this tab is waiting for while it joins a room, or null if it is not waiting. */
  readonly progress: ReadonlySignal<string | null>;
  readonly room: ReadonlySignal<RoomInfo | null>;
  /** The status of the run that this tab displays. */
  readonly status: ReadonlySignal<ClusterStatus>;
  /**
   * The groups of tabs that each run their own cluster, ordered by number. Empty if the whole room forms one
   * cluster.
   */
  readonly groups: ReadonlySignal<readonly GroupInfo[]>;
  /**
   * The room named in the page's URL, with the host's key if the link includes it. Null if the URL names no
   * room.
   */
  readonly invitedTo: { readonly room: string; readonly key: string | null } | null;
  /**
   * When this tab was last in the room that it has reopened and found empty, as Unix time in ms. Null unless
   * the user is being asked whether to continue that room.
   */
  readonly reopened: ReadonlySignal<number | null>;
  /** The recording that this page displays. Null until one is opened, and absent in a live room. */
  readonly recorded?: RecordedRun | null;
  /** True if this page is a spectator and runs no node. */
  readonly watching: boolean;
  readonly faults: ReadonlySignal<readonly ActiveFault[]>;
  /** Evidence of equivocation, collected from all runs. */
  readonly evidence: ReadonlySignal<readonly EquivocationEvidence[]>;
  /**
   * The URLs at which other devices can load the page, best first, such as `http://192.168.1.20:3000` or
   * `https://school.example/quorate/`.
   */
  readonly addresses: ReadonlySignal<readonly string[]>;
  /**
   * Selects which of the server's URLs is shown in invitations, in this tab and in the browser's other tabs.
   */
  chooseAddress?(address: string): void;
  /**
   * The node whose user last asked for it to be highlighted in the cluster view. `serial` increases with each
   * request, so that repeats can be detected.
   */
  readonly flashed: ReadonlySignal<{ readonly node: string; readonly serial: number } | null>;
  readonly quorate: QuorateApi;
  /** The controls of the in-page simulation, which no other tab can join. Null in a live room. */
  readonly playground: PlaygroundControls | null;
  /** Declares which nodes' traces the screen needs, so that other traces are not transferred. */
  setObserved(shown: TraceScope): void;
  /** Subscribes to batches of trace events as they reach this tab. Returns an unsubscribe function. */
  onTrace(listener: (events: readonly TraceEvent[]) => void): () => void;
  storedIdentities(): Promise<readonly StoredIdentity[]>;
  host(name: string): Promise<void>;
  /**
   * Joins a room. `key` is the prefix of the host's id from an invitation link, or null if only the room code
   * is known.
   */
  join(code: string, name: string, key: string | null): Promise<void>;
  watch(code: string, key: string | null): Promise<void>;
  /** Continues with the old room after the user has reopened it and found it empty. */
  continueRoom(): void;
  /** Leaves the empty room that the user has reopened, and opens a new room under the same user name. */
  openNew(): Promise<void>;
  leave(): Promise<void>;
  /** Briefly highlights this tab's node in every cluster view ("Where am I?"). */
  flash(): void;
  /**
   * Makes every projector view replay a time range of a run, or return to live if null. Only a host or
   * co-host may do this.
   */
  replay(replayed: ProjectorReplay | null): void;
  /**
   * Makes every projector view enlarge the given item, or none if null. Only a host or co-host may do this.
   */
  enlarge(enlarged: ProjectorOverlay | null): void;
}
