import type { ReadonlySignal } from '@preact/signals';
import type { Fault } from '@quorate/shared/faults';
import type { TraceEvent } from '@quorate/shared/trace';
import type {
  Enlarged,
  Evidence,
  GroupInfo,
  QuorateApi,
  QuorateErrorCode,
  Replayed,
  RoomInfo,
  Shown,
  Status,
} from '../api/types.js';
import type { NodeFailure } from '../node/index.js';
import type { RecordedRun } from '../recordings/index.js';

/** A fault that is on, and how many messages it has touched. */
export type ActiveFault = { readonly id: string; readonly fault: Fault; readonly touched: number };

/** A name under which this browser was in a room, and can be again. */
export type KeptName = {
  readonly room: string;
  readonly name: string;
  readonly lastUsedMs: number;
  /** A tab of this browser has the name now, where that can be known. */
  readonly held?: boolean;
};

/** Something that went wrong, with the code that says how to put it. */
export type Problem = {
  readonly code: QuorateErrorCode;
  readonly message: string;
  /** When what it tells happened, ms since 1970, where that is to be told. */
  readonly atMs?: number | null;
};

/**
 * Something that people should know and that stops nothing: a browser that links to nobody, a room that is not kept, a tab of
 * another version, a packet that the server refused, a chunk that did not load, a server with another protocol version.
 */
export type Notice =
  | 'server-upgraded'
  | 'load-failed'
  | 'no-links'
  | 'not-kept'
  | 'mixed-versions'
  | 'packet-too-large';

/** An exercise of a class of one, as far as it has come. Names are those of its texts. */
export type Exercising = {
  readonly name: string;
  /** All that there are, in order. */
  readonly all: readonly string[];
  /** What stands below the nodes. */
  readonly shows: 'leases' | 'heard' | null;
  /** Ids of the nodes that it is about. */
  readonly cast: readonly string[];
  readonly moves: readonly string[];
  /** What was done, by the numbers of the moves. */
  readonly done: readonly number[];
  readonly isPlaying: boolean;
  /** `turn`: what has decided it, and whom the text that says so names beside the cast. */
  readonly verdict: {
    readonly is: 'open' | 'solved' | 'lost';
    readonly because: string | null;
    readonly turn?: { readonly event: TraceEvent; readonly nodes: readonly string[] } | undefined;
  };
  /** How often it was begun. */
  readonly tries: number;
};

/** The result of replaying an answer. `mismatch`: its moves do not solve the exercise. `error`: the replay threw. */
export type Grade = 'pending' | 'solved' | 'mismatch' | 'error';

/** A pasted line: an answer with a link to its replay, or the reason why it cannot be read. */
export type AnswerRow = { readonly name: string } & (
  | { readonly exercise: string; readonly why: string; readonly link: string; readonly grade: Grade }
  | { readonly problem: 'damaged' | 'homework' | 'otherVersion'; readonly excerpt: string }
);

/** `omitted` counts the lines that exceeded the limit for one paste. */
export type AnswerTable = { readonly rows: readonly AnswerRow[]; readonly omitted: number };

/** A class of one's own, where everybody else does what is pressed here. */
export type SoloLab = ExerciseLab | FreeLab;

/** The pages that such a class leads to. */
export interface AlonePages {
  open(exercise: string): Promise<void>;
  openAnswers(): Promise<void>;
  /** Begins a class of so many tabs, with nothing to bring about. */
  playFreely(tabs?: number): Promise<void>;
  /** Has somebody answer in a node's place. */
  beNode(): Promise<void>;
}

/** Something that was done in a class of one's own: a call of `quorate`, as `crash` or `faults.add`. */
export type Done = { readonly atMs: number; readonly action: string; readonly given: readonly unknown[] };

/** The screens over one way that such a class has gone. */
export interface BranchApp extends App {
  /** The moment of the class's clock that was shown at a moment of this page's. */
  momentAt(wallMs: number): number;
}

/** One way that such a class has gone. */
export type Branch = {
  readonly id: number;
  /** Null where it has not been looked at for long. */
  readonly app: BranchApp | null;
  readonly isShown: boolean;
  /** The one that it has left; null for the first. */
  readonly from: number | null;
  /** What was done in it first, or left out; null: nothing yet. */
  readonly change: (Done & { readonly isLeftOut: boolean }) | null;
};

/** Where students hand in what they have done, and teachers read it. */
export interface AnswersDesk {
  /** Whose class it is; empty where nobody has said. */
  readonly name: string;
  /** Begins in the class of whoever has this name; empty: of nobody. */
  playAs(name: string): Promise<void>;
  /** What was done, as a line of text for a teacher. */
  handIn(why: string): string;
  /** The graded answers; null unless this is the teacher's page. */
  readonly answers: ReadonlySignal<AnswerTable> | null;
  /** Grades the answers in the pasted text, which replace any earlier ones. */
  readAnswers(pasted: string): Promise<void>;
}

/** It is played with freely, and any moment of it can be gone on from once more. */
export interface FreeLab extends AlonePages {
  readonly exercise: null;
  readonly tabs: number;
  /** In the order in which they were begun. */
  readonly branches: ReadonlySignal<readonly Branch[]>;
  /** The class has gone on for longer than the page's address can hold: that stays at its last moment. */
  readonly isTooLong: ReadonlySignal<boolean>;
  /** By how much the class's clock, which `quorate` tells, is behind this page's. */
  behindMs(): number;
  /** The changes made in the current run of the branch that is shown, oldest first. */
  done(): readonly Done[];
  /** It is to stand still as soon as one more rule is broken. */
  readonly stopsAtBreak: ReadonlySignal<boolean>;
  stopAtBreak(isWanted: boolean): void;
  /** Begins a branch at a moment of this page's clock that has been shown, and stands still there. */
  goOnFrom(wallMs: number): Promise<void>;
  /** Begins one in which this was not done, and brings it to where this one is. */
  leaveOut(done: Done): Promise<void>;
  /** Begins one at the moment before the last that was done. */
  undo(): Promise<void>;
  show(branch: number): Promise<void>;
}

/** Something is to be brought about. */
export interface ExerciseLab extends AlonePages, AnswersDesk {
  /** Null until it has begun. */
  readonly exercise: ReadonlySignal<Exercising | null>;
  /** Does a move, unless one is being watched, or there is none of that number. */
  press(move: number): Promise<void>;
  /** Goes back to before the last move. */
  undo(): Promise<void>;
  again(): Promise<void>;
}

/** All that the views know of the rest: the live node, or a class in one page, implements it. */
export interface App {
  readonly page: ReadonlySignal<'front' | 'joining' | 'room' | 'error'>;
  readonly problem: ReadonlySignal<Problem | null>;
  /** Shown above the page, in the room. */
  readonly notice: ReadonlySignal<Notice | null>;
  /** Why this tab's node stopped by itself, or null. Absent where nodes are not real. */
  readonly nodeFailure?: ReadonlySignal<NodeFailure | null>;
  /** Discards this tab's identity and disk, and joins the room again under the same name. */
  joinAsNewNode?(): Promise<void>;
  /** The thing that joining waits for, in words; null when it does not wait. */
  readonly progress: ReadonlySignal<string | null>;
  readonly room: ReadonlySignal<RoomInfo | null>;
  /** The status of the run that this tab looks at. */
  readonly status: ReadonlySignal<Status>;
  /** The groups that run, by their numbers; none where one run is the whole room's. */
  readonly groups: ReadonlySignal<readonly GroupInfo[]>;
  /** The room that this page's address invites to, with the host's key where the link has it; null where it names none. */
  readonly invitedTo: { readonly room: string; readonly key: string | null } | null;
  /** The room was reopened, with nobody in it: until when this tab was in it, ms since 1970; null where there is no question. */
  readonly reopened: ReadonlySignal<number | null>;
  /** The run that this page shows, long after it was over: nobody is there. Null before one is open; absent where there is a room. */
  readonly recorded?: RecordedRun | null;
  /** This page watches: it is no node. */
  readonly watching: boolean;
  readonly faults: ReadonlySignal<readonly ActiveFault[]>;
  /** Evidence of nodes that have contradicted themselves, in any run. */
  readonly evidence: ReadonlySignal<readonly Evidence[]>;
  /** Where others get the page, best first: `http://192.168.1.20:3000`, `https://school.example/quorate/`. */
  readonly addresses: ReadonlySignal<readonly string[]>;
  /** Makes one of `addresses` the first, here and in this browser's other tabs. */
  chooseAddress?(address: string): void;
  /** The tab that asked where it is, and how often it has; the Stages flash its disc. */
  readonly flashed: ReadonlySignal<{ readonly node: string; readonly serial: number } | null>;
  readonly quorate: QuorateApi;
  /** The class is this page's own: nobody can join it. Null in a real room. */
  readonly lab: SoloLab | null;
  /** Whose events are to be told here: nobody pays for what no screen shows. */
  look(shown: Shown): void;
  /** The nodes' events as they reach this tab, in batches. Answers with a function that ends it. */
  onTrace(listener: (events: readonly TraceEvent[]) => void): () => void;
  kept(): Promise<readonly KeptName[]>;
  host(name: string): Promise<void>;
  /** `key`: the beginning of the host's id, from a link; null where only the code is known. */
  join(code: string, name: string, key: string | null): Promise<void>;
  watch(code: string, key: string | null): Promise<void>;
  /** Answers the question of a reopened room: goes on with it. */
  continueRoom(): void;
  /** Answers it: leaves this room, and opens another under the same name. */
  openNew(): Promise<void>;
  leave(): Promise<void>;
  /** "Where am I?": flashes this tab's disc on every Stage. */
  flash(): void;
  /** Has every wall show this while of a run once more, where this tab is host or co-host; null: what is now. */
  replay(replayed: Replayed | null): void;
  /** Has every wall show this in large, where this tab is host or co-host; null: nothing. */
  enlarge(enlarged: Enlarged | null): void;
}
