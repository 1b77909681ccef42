import { computed, effect, type ReadonlySignal, type Signal, signal, untracked } from '@preact/signals';
import type { ProtocolKind } from '@quorate/shared/core';
import { findFacts } from '@quorate/shared/facts';
import { commandText } from '@quorate/shared/store';
import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import type {
  Choice,
  Command,
  CommandResult,
  GroupInfo,
  QuestionInfo,
  QuorateErrorCode,
  Safety,
  TabInfo,
  Words,
} from '../api/types.js';
import { recall, remember } from '../choices.js';
import { momentBefore, type Replay, timeOf } from '../story/index.js';
import { language, strings } from '../strings/index.js';
import type { ActiveFault, App } from './app.js';
import type { Cost } from './model/costs.js';
import { leaderOf } from './model/looks.js';
import { eligible } from './model/voters.js';
import { shortNames } from './parts/shorter.js';
import { tabName } from './parts/tab-words.js';
import { type Profile, profileOf } from './protocols.js';
import type { Reducers } from './reducers.js';
import { ViewStore, wallNowMs } from './store.js';
import { showOnWalls } from './wall/replayed.js';

/** The screens inside a room. */
export type View = 'lobby' | 'stage' | 'mine';

/** The two halves of the Stage, of which a narrow laptop shows one. */
export const halves = ['cluster', 'written'] as const;
export type Half = (typeof halves)[number];

/** What was written: as one history, or what each node has of it; or what the class does with it. */
export const recordViews = ['history', 'nodes', 'said', 'together'] as const;
export type RecordView = (typeof recordViews)[number];

/** Panels that come from the Stage's edge, one at a time, at the press of their button or of a node. */
export const buttonPanels = ['messages', 'events', 'rules', 'votes', 'costs', 'leases'] as const;
export type ButtonPanel = (typeof buttonPanels)[number];
export type Panel = ButtonPanel | 'node';

/** A command sent from this tab, and what it came to. */
export type Sent = {
  readonly key: number;
  readonly text: string;
  readonly outcome:
    | { readonly type: 'waiting' }
    | { readonly type: 'result'; readonly result: CommandResult }
    | { readonly type: 'error'; readonly message: string };
};

/** The last word that this tab has said to all, and what became of it. */
export type Said = {
  readonly text: string;
  readonly outcome:
    | { readonly type: 'waiting' }
    /** In a log, `sequence` is its place. */
    | { readonly type: 'said'; readonly sequence: number }
    | { readonly type: 'chosen'; readonly choice: Choice }
    | { readonly type: 'error'; readonly message: string };
};

/** What a command of a run of so many voters cost; `isElsewhere`: where it was asked for nobody led, which takes two messages more. */
export type CountedCost = {
  readonly protocol: string;
  readonly nodes: number;
  readonly isElsewhere: boolean;
  readonly cost: Cost;
};

/** An event of the trace to be looked at, with what is to be said of it. `atMs`: lab time of the panels' clock. */
export type Jump = {
  readonly run: string;
  readonly node: string;
  readonly atMs: number;
  readonly said: string;
};

const recordKey = 'quorate.record';
const panelKey = 'quorate.panel';
const overviewHash = '#overview';
/** A class of one writes more behind the screen's name. */
const screenInHash = /^[^~]*/;
const sentKept = 5;
const noCommands: ReadonlyMap<number, string> = new Map();
const ownCommandsKept = 200;
/** Below this width a student sees their own node first. */
const narrowPx = 720;

/** A person's choices on this screen, beside what the app tells. */
export class Screen {
  readonly app: App;
  readonly store: ViewStore;
  /** Null follows the room: the lobby until something runs, then the Stage (or one's own node on a phone). */
  readonly chosenView: Signal<View | null> = signal(viewOfHash());
  readonly chosenNode: Signal<string | null> = signal(null);
  /** Whether the Stage shows all groups at once; null: as long as this tab is in none and has chosen none. */
  readonly chosenOverview: Signal<boolean | null> = signal(screenHash() === overviewHash ? true : null);
  readonly overlay: Signal<'code' | 'keys' | 'refused' | 'evidence' | 'ask' | null> = signal(null);
  readonly half: Signal<Half> = signal('cluster');
  readonly record: Signal<RecordView> = signal(remembered(recordKey, recordViews) ?? 'history');
  readonly panel: Signal<Panel | null> = signal(remembered(panelKey, buttonPanels));
  readonly sent: Signal<readonly Sent[]> = signal([]);
  readonly said: Signal<Said | null> = signal(null);
  /** This tab's own commands by their index in the log, as one would type them. */
  readonly ownCommands: ReadonlySignal<ReadonlyMap<number, string>>;
  /** Those that are on, or were at the moment that is shown. */
  readonly faults: ReadonlySignal<readonly ActiveFault[]>;
  readonly #ownCommands: Signal<ReadonlyMap<number, string>> = signal(new Map());
  /** The entry that is followed through the logs. */
  readonly chosenEntry: Signal<number | null> = signal(null);
  /** The reported event that somebody has jumped to; null: the panels show what is now. */
  readonly jumpedTo: Signal<Jump | null> = signal(null);
  /** How many of the refused entries somebody has looked at. */
  readonly refusedSeen: Signal<number> = signal(0);
  /** What a command costs, as it was last counted for each protocol in this room. */
  readonly costs: Signal<readonly CountedCost[]> = signal([]);
  /** The last error of an action, until the next action. */
  readonly trouble: Signal<string | null> = signal(null);
  /** What everybody is asked; null: nothing. */
  readonly question: ReadonlySignal<QuestionInfo | null>;
  /** The question whose answer somebody here has seen, and is done with. */
  readonly answerSeen: Signal<number> = signal(0);
  /** What the reports of all nodes say of each rule, as far as they are known here; null where there is none to hold them to. */
  readonly safety: ReadonlySignal<Safety | null>;
  /** The name of the story that is told; null: none, or one without a name. */
  readonly story: Signal<string | null> = signal(null);
  /** The run that was on when this tab came, until somebody here has read what had happened in it. */
  readonly missed: Signal<{ readonly run: string; readonly cameMs: number } | null> = signal(null);
  /** Somebody has turned this tab into the wall. */
  readonly isTurned: Signal<boolean> = signal(false);
  readonly #names: ReadonlySignal<ReadonlyMap<string, string>>;
  readonly view: ReadonlySignal<View>;
  readonly isOverview: ReadonlySignal<boolean>;
  readonly node: ReadonlySignal<string | null>;
  /** The same while its panel is there. */
  readonly pressed: ReadonlySignal<string | null>;
  /** Members of the cluster, voters first, in the order in which the ring shows them. */
  readonly nodes: ReadonlySignal<readonly string[]>;
  #endStory: (() => void) | null = null;
  #keys = 0;
  #isPausedForPast = false;

  constructor(app: App, reducers: ReadonlySignal<Reducers | null>) {
    this.app = app;
    this.store = new ViewStore(app, reducers);
    const { past } = this.store;
    effect(() => past.recordFaults(app.faults.value, wallNowMs()));
    this.faults = computed(() => past.shown.value?.faults ?? app.faults.value);
    this.question = computed(() => app.room.value?.question ?? null);
    this.#names = computed(() => {
      const short = shortNames(this.tabs.map(tabName));
      return new Map(this.tabs.map(({ id }, i) => [id, short[i] ?? '']));
    });
    this.safety = computed(() => {
      // The verdict follows the reports, which change this view.
      void this.store.panels.value;
      void app.room.value;
      const { run } = app.status.value;
      const safety = run === null ? null : app.quorate.safety(run);
      return safety === null || safety.rules.length === 0 ? null : safety;
    });
    this.view = computed(() => this.#view());
    this.isOverview = computed(() => {
      const { groups } = this;
      if (groups.length === 0) return false;
      return this.chosenOverview.value ?? (groups.length > 1 && !groups.some((group) => group.own));
    });
    // What was broadcast stands side by side for all nodes, on one's own node's screen, too.
    const shown = computed(() => {
      // What happens has to answer what this tab has asked, whatever it looks at.
      if (this.hasAsked && this.question.value?.phase === 'closed') return 'run';
      // Summaries say all that stands in the overview.
      if (this.view.value === 'stage') return this.isOverview.value ? 'nothing' : 'run';
      if (this.view.value !== 'mine') return 'nothing';
      return this.kind === 'broadcast' || this.isLate ? 'run' : 'own';
    });
    effect(() => app.look(shown.value));
    const hasCome = computed(() => (app.room.value?.version ?? 0) > 0);
    effect(() => {
      if (!hasCome.value) return;
      // The signal of the status is a moment behind the room's.
      const run = untracked(() => (this.isHost || app.watching ? null : app.quorate.status().run));
      this.missed.value = run === null ? null : { run, cameMs: wallNowMs() };
    });
    this.#followGroups();
    this.#followRuns();
    // Another group's log has other commands at the same places.
    this.ownCommands = computed(() => (app.status.value.takesPart ? this.#ownCommands.value : noCommands));
    this.nodes = computed(() => {
      const { voters, incoming, learners } = app.status.value;
      const seen = [...this.store.panels.value.nodes.keys()].sort();
      if (voters.length === 0) return seen;
      // Everybody takes part in a broadcast or learns what is decided, with a vote or without.
      if (this.kind !== 'log') return [...new Set([...voters, ...seen])];
      return [...new Set([...voters, ...incoming, ...learners])];
    });
    this.node = computed(() => {
      const chosen = this.chosenNode.value;
      if (chosen !== null && (this.groups.length === 0 || this.nodes.value.includes(chosen))) return chosen;
      const own = this.self?.id ?? null;
      if (own !== null && this.nodes.value.includes(own)) return own;
      return leaderOf(this.store.panels.value) ?? this.nodes.value[0] ?? own;
    });
    this.pressed = computed(() => (this.panel.value === 'node' ? this.node.value : null));
  }

  get tabs(): readonly TabInfo[] {
    return this.app.room.value?.tabs ?? [];
  }

  /** The groups that run; none where one run is the whole room's. */
  get groups(): readonly GroupInfo[] {
    return this.app.groups.value;
  }

  /** Tabs that have no part in what runs but to ask it for something. Who is in another group, or in none, is nobody's client. */
  get clients(): readonly string[] {
    if (this.groups.length > 0) return [];
    return eligible(this.tabs).flatMap(({ id }) => (this.nodes.value.includes(id) ? [] : [id]));
  }

  /** The group that this tab's node takes part in. */
  get ownGroup(): GroupInfo | undefined {
    return this.groups.find((group) => group.own);
  }

  get self(): TabInfo | undefined {
    return this.tabs.find((tab) => tab.self);
  }

  /** This screen is for the whole class: nothing secret stands on it, and nothing to press. */
  get isWall(): boolean {
    return this.app.watching || this.isTurned.value;
  }

  /** The question that stands is this tab's. */
  get hasAsked(): boolean {
    const { self } = this;
    return self !== undefined && this.question.value?.by === self.id;
  }

  /** A question has the screen for itself: on a wall until the lab goes on, else until its answer was seen. */
  get isAsked(): boolean {
    const question = this.question.value;
    if (question === null) return false;
    if (this.isWall) return question.phase === 'open' || question.phase === 'talk';
    return !this.hasAsked && question.serial !== this.answerSeen.value;
  }

  get isHost(): boolean {
    return this.app.room.value?.host ?? false;
  }

  /** This tab may drive the lab: as host, as co-host, or since students may do everything. */
  get mayDrive(): boolean {
    return this.app.room.value?.mayDrive ?? false;
  }

  /** This tab may say who is called what, who has to go, and what students may do. */
  get mayManage(): boolean {
    const room = this.app.room.value;
    return room !== null && (room.host || room.coHost);
  }

  /** A run is on in the room, whether or not this tab's node takes part in it: it may have crashed. */
  get isOn(): boolean {
    return this.app.status.value.run !== null;
  }

  /** The run that is shown: what is pressed is meant for it, even where it stops at that very moment. */
  get run(): string | undefined {
    return this.app.status.value.run ?? undefined;
  }

  /** The kind of the protocol that runs; a log where nothing runs. */
  get kind(): ProtocolKind {
    return findFacts(this.app.status.value.protocol ?? '')?.kind ?? 'log';
  }

  /** What runs is made to put up with nodes that lie. */
  get bearsLiars(): boolean {
    return findFacts(this.app.status.value.protocol ?? '')?.bears.liars !== undefined;
  }

  /** Whether voters and leader can be changed while the protocol runs. */
  get reconfigures(): boolean {
    return findFacts(this.app.status.value.protocol ?? '')?.voters.canChange ?? false;
  }

  /** How what runs is drawn. */
  get profile(): Profile {
    return profileOf(this.app.status.value.protocol);
  }

  /** What everybody can say by one press. */
  get words(): Words {
    return this.app.room.value?.words ?? strings.value.control.words;
  }

  /** Something may have happened that nobody here has seen, or read of. */
  get isLate(): boolean {
    return this.missed.value !== null && this.missed.value.run === this.run;
  }

  /** This tab may write words of its own, and commands. */
  get mayType(): boolean {
    return this.words.typing || this.mayManage;
  }

  get hostName(): string {
    return this.tabs.find((tab) => tab.host)?.name ?? strings.value.common.theHost;
  }

  tab(id: string): TabInfo | undefined {
    return this.tabs.find((tab) => tab.id === id);
  }

  /** A tab's name, as short as it can be without being another one's. */
  nameOf(id: string): string {
    return this.#names.value.get(id) ?? id.slice(0, 6);
  }

  show(view: View): void {
    this.chosenView.value = view;
    const isAll = view === 'stage' && this.chosenOverview.value === true;
    history.replaceState(
      history.state,
      '',
      location.hash.replace(screenInHash, isAll ? overviewHash : `#${view}`),
    );
  }

  /** Shows one group on the Stage, or, where it is null, all of them at once. */
  showGroup(run: string | null): void {
    this.chosenOverview.value = run === null;
    if (run !== null) this.#look(run);
    this.show('stage');
  }

  /** Another story is told now, which ends by this; null: none is told any more. */
  storyTold(end: (() => void) | null, story: string | null = null): void {
    this.#endStory?.();
    this.#endStory = end;
    this.story.value = story;
  }

  #followGroups(): void {
    effect(() => {
      // One's own node is in one's own group, whichever was looked at last.
      const own = this.ownGroup;
      if (this.view.value === 'mine' && own?.shown === false) untracked(() => this.#look(own.run));
    });
    const areOn = computed(() => this.groups.length > 0);
    let wereOn = false;
    effect(() => {
      // A choice among these says nothing of the next ones.
      if (wereOn && !areOn.value) this.chosenOverview.value = null;
      wereOn = areOn.value;
    });
  }

  /** The looks and answers of one run say nothing of the next; they stay while that run has only stopped. */
  #followRuns(): void {
    onNext(
      () => this.app.status.value.run,
      () => {
        this.jumpedTo.value = null;
        this.chosenEntry.value = null;
        this.chosenNode.value = null;
      },
    );
    onNext(
      () => this.#ownRun(),
      () => {
        this.sent.value = [];
        this.said.value = null;
        this.trouble.value = null;
        this.#ownCommands.value = new Map();
      },
    );
  }

  /** The run in which this tab's commands go. */
  #ownRun(): string | null {
    return this.groups.length === 0 ? this.app.status.value.run : (this.ownGroup?.run ?? null);
  }

  #look(run: string): void {
    this.chosenNode.value = null;
    this.act(async () => this.app.quorate.groups.show(run));
  }

  /** Chooses how the Stage shows what was written, and remembers it. */
  showRecord(view: RecordView): void {
    this.record.value = view;
    remember(recordKey, view);
  }

  /** Opens a panel at the Stage's edge, or closes the one that is there, and remembers it. */
  showPanel(panel: Panel | null): void {
    this.panel.value = panel;
    remember(panelKey, panel);
  }

  /** Somebody has pressed a node: it is chosen, and its panel is there until it is pressed again. */
  press(node: string): void {
    const isOpen = this.pressed.value === node;
    this.chosenNode.value = node;
    if (!this.app.watching) this.showPanel(isOpen ? null : 'node');
  }

  /** Why what only the host may do is off for this tab; null where it is on. */
  hostOnly(): string | null {
    if (this.mayDrive) return null;
    const text = strings.value;
    const host = this.tabs.find((tab) => tab.host);
    return host === undefined ? text.errors['not-host'] : text.common.onlyHost(host.name);
  }

  /** Why nothing can be done to the lab from what is shown, or null. */
  labOff(): string | null {
    return this.pastOff() ?? this.hostOnly();
  }

  /** What is shown was before: nothing can be done there. */
  pastOff(): string | null {
    return this.store.past.shown.value === null ? null : strings.value.common.isPast;
  }

  /** The last command submitted here and its outcome. Null while an earlier moment is shown, which may precede it. */
  get saidShown(): Said | null {
    return this.store.past.shown.value === null ? this.said.value : null;
  }

  /** Why nothing can be sent from this tab, or null. */
  sendOff(): string | null {
    const text = strings.value;
    const pastOff = this.pastOff();
    if (pastOff !== null) return pastOff;
    if (this.app.watching) return text.common.notWatching;
    if (!this.isOn) return text.common.notRunning;
    if (!this.app.status.value.takesPart) {
      const { ownGroup } = this;
      return ownGroup === undefined
        ? text.groups.onlyWatches
        : text.groups.elsewhere(text.groups.name(ownGroup.number));
    }
    return this.app.status.value.running ? null : text.common.crashed;
  }

  /** Runs an action; an error is shown, in the language of the screen. */
  act(action: () => Promise<unknown>): void {
    this.trouble.value = null;
    this.actInBackground(action);
  }

  /** Like `act`, for work that the user did not start: it leaves an earlier error on the screen. */
  actInBackground(action: () => Promise<unknown>): void {
    // The async wrapper turns a synchronous throw into a rejection.
    (async () => action())().catch((error: unknown) => {
      this.trouble.value = errorText(error);
    });
  }

  /** Another count of the same takes the place of the one before. */
  keepCost(counted: CountedCost): void {
    const isOther = ({ protocol, nodes, isElsewhere }: CountedCost): boolean =>
      protocol !== counted.protocol || nodes !== counted.nodes || isElsewhere !== counted.isElsewhere;
    this.costs.value = [...this.costs.value.filter(isOther), counted];
  }

  /** Shows a moment of the past, on every wall, too, unless one only looks for it. The lab stands still meanwhile, where this tab may say so. */
  goBack(labMs: number, isSearching = false): void {
    if (!isSearching) showOnWalls(this, { fromMs: labMs, toMs: labMs, forMs: 1 });
    this.#standStill();
    this.store.past.show(labMs);
  }

  /** The moment before the one that is shown, in its place in the story; null for none. */
  momentBefore(): number | null {
    return momentBefore(this.store.told.value.story.moments, this.store.past.shown.value?.labMs ?? null);
  }

  stepBack(): void {
    const before = this.momentBefore();
    if (before !== null) this.goBack(timeOf(this.store.told.peek().story.moments, before, 0));
  }

  /** Shows once more, slowly, what led to a moment. */
  replay(replay: Replay): void {
    this.#standStill();
    this.store.past.replay(replay.fromMs, replay.toMs, replay.forMs);
    showOnWalls(this, replay);
  }

  #standStill(): void {
    const { quorate } = this.app;
    if (this.store.past.shown.peek() === null && this.mayDrive && this.isOn && !quorate.status().paused) {
      this.#isPausedForPast = true;
      this.act(() => quorate.pause(this.run));
    }
  }

  /** Shows what is now again, and has the lab go on where it stood still for the past. */
  goToNow(): void {
    showOnWalls(this, null);
    this.jumpedTo.value = null;
    this.store.past.show(null);
    this.store.stir();
    if (this.#isPausedForPast && this.isOn) this.act(() => this.app.quorate.resume(this.run));
    this.#isPausedForPast = false;
  }

  /** Pauses the lab, or lets it go on. Asks what it does now: what is drawn may be a quarter of a second old. */
  togglePause(): void {
    const { quorate } = this.app;
    this.act(() => (quorate.status().paused ? quorate.resume(this.run) : quorate.pause(this.run)));
  }

  submit(command: Command): void {
    this.#keys += 1;
    const key = this.#keys;
    const settle = (outcome: Sent['outcome']): void => {
      this.sent.value = this.sent.value.map((sent) => (sent.key === key ? { ...sent, outcome } : sent));
    };
    const first: Sent = { key, text: commandText(command), outcome: { type: 'waiting' } };
    this.sent.value = [first, ...this.sent.value].slice(0, sentKept);
    const run = this.#ownRun();
    this.app.quorate.submit(command).then(
      (result) => {
        settle({ type: 'result', result });
        if ('index' in result && run === this.#ownRun()) this.#own(result.index, first.text);
      },
      (error: unknown) => settle({ type: 'error', message: errorText(error) }),
    );
  }

  /** Says a word to all, or proposes it where one alone is chosen. */
  say(text: string): void {
    const first: Said = { text, outcome: { type: 'waiting' } };
    const settle = (outcome: Said['outcome']): void => {
      // Another word has been said since, or another run has begun.
      if (this.said.value === first) this.said.value = { text, outcome };
    };
    this.said.value = first;
    this.#tell(text).then(settle, (error: unknown) => settle({ type: 'error', message: errorText(error) }));
  }

  async #tell(text: string): Promise<Said['outcome']> {
    const { quorate } = this.app;
    const run = this.#ownRun();
    const { kind } = this;
    if (kind === 'decision') return { type: 'chosen', choice: await quorate.propose(text) };
    const { sequence } = await quorate.broadcast(text);
    if (kind === 'log' && run === this.#ownRun()) this.#own(sequence, text);
    return { type: 'said', sequence };
  }

  #own(index: number, text: string): void {
    this.#ownCommands.value = new Map(
      [...this.#ownCommands.value, [index, text] as const].slice(-ownCommandsKept),
    );
  }

  #view(): View {
    const chosen = this.chosenView.value;
    const canBeMine = !this.app.watching;
    if (chosen !== null && (chosen !== 'mine' || canBeMine)) return chosen;
    if (!this.isOn) return 'lobby';
    return canBeMine && !this.isHost && innerWidth < narrowPx ? 'mine' : 'stage';
  }
}

/** Calls `then` each time when there is another run than the last one. */
function onNext(runOf: () => string | null, then: () => void): void {
  let last: string | null = null;
  effect(() => {
    const run = runOf();
    if (run === null || run === last) return;
    last = run;
    untracked(then);
  });
}

const ScreenContext = createContext<Screen | null>(null);
export const ScreenProvider = ScreenContext.Provider;

/** The screen that a view is part of. */
export function useScreen(): Screen {
  const screen = useContext(ScreenContext);
  if (screen === null) throw new Error('a view stands outside of its ScreenProvider');
  return screen;
}

/** Calls that scripts are told of; people have a button for them. */
const callOfScripts = /: quorate\.[\w.]+\(\)(?=\.$)/;

/** An error in the language of the screen; in English the error's own message says more than its code. */
export function errorText(error: unknown): string {
  const message = error instanceof Error ? error.message : String(error);
  const code = typeof error === 'object' && error !== null && 'code' in error ? String(error.code) : '';
  const known: string | undefined = isCode(code) ? strings.peek().errors[code] : undefined;
  if (known === undefined) return message;
  return language.peek() === 'en' && message !== '' ? message.replace(callOfScripts, '') : known;
}

function isCode(code: string): code is QuorateErrorCode {
  return Object.hasOwn(strings.peek().errors, code);
}

function screenHash(): string {
  return screenInHash.exec(location.hash)?.[0] ?? '';
}

function viewOfHash(): View | null {
  if (screenHash() === overviewHash) return 'stage';
  const hash = screenHash().slice(1);
  return hash === 'lobby' || hash === 'stage' || hash === 'mine' ? hash : null;
}

/** What was chosen on this screen before, if it is one of these. */
function remembered<Choice extends string>(key: string, choices: readonly Choice[]): Choice | null {
  const kept = recall(key);
  return choices.find((choice) => choice === kept) ?? null;
}
