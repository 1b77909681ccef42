import { computed, effect, type ReadonlySignal, type Signal, signal, untracked } from '@preact/signals';
import type { ProtocolKind } from '@quorate/shared/core';
import { findManifest } from '@quorate/shared/manifest';
import { formatCommandText } from '@quorate/shared/store';
import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import type {
  ChosenValue,
  Command,
  CommandResult,
  GroupInfo,
  PollInfo,
  QuorateErrorCode,
  SafetyReport,
  SuggestedCommandValues,
  TabInfo,
} from '../api/types.js';
import type { CommandCost } from '../model/commands/costs.js';
import { findCurrentLeader } from '../model/layout/node-appearance.js';
import { getEligibleVoterTabs } from '../model/membership/voters.js';
import {
  convertTimelinePositionToTime,
  previousEventIndex,
  type ReplayRange,
} from '../model/narration/index.js';
import { loadPreference, savePreference } from '../preferences.js';
import { language, strings } from '../strings/index.js';
import { abbreviateNames } from '../ui/abbreviate.js';
import { ViewStore, wallNowMs } from '../ui/store.js';
import type { ActiveFault, App } from './app.js';
import { tabName } from './parts/tab-text.js';
import { publishReplayToProjectors } from './projector/publish-replay.js';
import { getProtocolProfile, type ProtocolDisplayProfile } from './protocol-profiles.js';
import type { TraceReducers } from './reducers.js';

/** The names of the main screens inside a room. */
export type ViewName = 'lobby' | 'cluster' | 'my-node';

/** The two panes of the cluster view. A narrow screen shows one at a time. */
export const clusterViewPanes = ['cluster', 'results'] as const;
export type ClusterViewPane = (typeof clusterViewPanes)[number];

/**
 * The views that the results pane offers: the merged log, each node's log, the delivered broadcasts, and the
 * coordination demos (lock and attendance list).
 */
export const resultsViews = ['history', 'nodes', 'deliveries', 'coordination'] as const;
export type ResultsView = (typeof resultsViews)[number];

/** The side panels of the cluster view that have their own button. Only one panel is open at a time. */
export const sidePanelsWithButton = [
  'messages',
  'events',
  'invariants',
  'membership',
  'costs',
  'leases',
] as const;
export type SidePanelWithButton = (typeof sidePanelsWithButton)[number];
export type SidePanelName = SidePanelWithButton | 'node';

/** A command submitted from this tab, with its outcome. */
export type SentCommand = {
  readonly key: number;
  readonly text: string;
  readonly outcome:
    | { readonly type: 'waiting' }
    | { readonly type: 'result'; readonly result: CommandResult }
    | { readonly type: 'error'; readonly message: string };
};

/** The last message that this tab broadcast or proposed, with its outcome. */
export type SentMessage = {
  readonly text: string;
  readonly outcome:
    | { readonly type: 'waiting' }
    /** The message was sent and got the number `sequence`, which is its log index if there is a log. */
    | { readonly type: 'sent'; readonly sequence: number }
    | { readonly type: 'chosen'; readonly choice: ChosenValue }
    | { readonly type: 'error'; readonly message: string };
};

/**
 * The measured cost of committing one command, for one protocol and cluster size.
 * `isViaFollower` is true if the command was submitted at a follower, which takes two more messages than at
 * the leader.
 */
export type CommandCostMeasurement = {
  readonly protocol: string;
  readonly nodes: number;
  readonly isViaFollower: boolean;
  readonly cost: CommandCost;
};

/** A trace event to jump to, with a description to display. `atMs` is in cluster time. */
export type TraceJump = {
  readonly run: string;
  readonly node: string;
  readonly atMs: number;
  readonly description: string;
};

const resultsKey = 'quorate.results';
const panelKey = 'quorate.panel';
const overviewHash = '#overview';
/** Matches the screen's name in the URL hash. The playground appends its own state after a `~`. */
const screenInHash = /^[^~]*/;
const maxSentCommands = 5;
const noCommands: ReadonlyMap<number, string> = new Map();
const maxOwnCommands = 200;
/** Below this width in pixels, a student sees their own node by default instead of the cluster view. */
const narrowPx = 720;

/**
 * The UI state of one page, such as the selected view and node, together with values derived from the `App`.
 */
export class Screen {
  readonly app: App;
  readonly store: ViewStore;
  /**
   * The view that the user selected. If null, the lobby is shown until a run starts, and then the cluster
   * view (or the user's own node on a phone).
   */
  readonly chosenView: Signal<ViewName | null> = signal(viewOfHash());
  readonly chosenNode: Signal<string | null> = signal(null);
  /**
   * The user's choice of whether to show all groups (independent clusters in one room) at once.
   * Null selects the default, which is to show all if there are several and this tab belongs to none.
   */
  readonly chosenOverview: Signal<boolean | null> = signal(screenHash() === overviewHash ? true : null);
  readonly overlay: Signal<'code' | 'keys' | 'refused' | 'evidence' | 'new-poll' | null> = signal(null);
  readonly pane: Signal<ClusterViewPane> = signal('cluster');
  readonly resultsView: Signal<ResultsView> = signal(remembered(resultsKey, resultsViews) ?? 'history');
  readonly panel: Signal<SidePanelName | null> = signal(remembered(panelKey, sidePanelsWithButton));
  readonly sent: Signal<readonly SentCommand[]> = signal([]);
  readonly lastMessage: Signal<SentMessage | null> = signal(null);
  /** The text of the commands submitted from this tab, keyed by log index. */
  readonly ownCommands: ReadonlySignal<ReadonlyMap<number, string>>;
  /** The faults that are active at the displayed time. */
  readonly faults: ReadonlySignal<readonly ActiveFault[]>;
  readonly #ownCommands: Signal<ReadonlyMap<number, string>> = signal(new Map());
  /** The index of the log entry that is highlighted across all logs. */
  readonly chosenEntry: Signal<number | null> = signal(null);
  /** The trace event that the user has jumped to, or null while the panels are live. */
  readonly jumpedTo: Signal<TraceJump | null> = signal(null);
  /** The number of rejected updates to the room's settings that the user has already seen. */
  readonly refusedSeen: Signal<number> = signal(0);
  /** The latest cost measurements for each protocol in this room. */
  readonly costs: Signal<readonly CommandCostMeasurement[]> = signal([]);
  /** The error from the last user action. The next action clears it. */
  readonly actionError: Signal<string | null> = signal(null);
  /** The room's current poll, or null. */
  readonly poll: ReadonlySignal<PollInfo | null>;
  /** The serial number of the last poll whose result the user has dismissed. */
  readonly dismissedPoll: Signal<number> = signal(0);
  /**
   * The status of each invariant, according to the node reports that this tab has received. Null if the run
   * has no invariants.
   */
  readonly safety: ReadonlySignal<SafetyReport | null>;
  /** The name of the scripted scenario that is running, or null if there is none or it is unnamed. */
  readonly scenarioName: Signal<string | null> = signal(null);
  /** The run that was in progress when this tab joined, or null once the user has dismissed its summary. */
  readonly lateJoin: Signal<{ readonly run: string; readonly joinedMs: number } | null> = signal(null);
  /** Whether the user has switched this tab to the projector view. */
  readonly isProjectorMode: Signal<boolean> = signal(false);
  readonly #names: ReadonlySignal<ReadonlyMap<string, string>>;
  readonly view: ReadonlySignal<ViewName>;
  readonly isOverview: ReadonlySignal<boolean>;
  readonly node: ReadonlySignal<string | null>;
  /** The selected node while its inspector panel is open, or null otherwise. */
  readonly inspectedNode: ReadonlySignal<string | null>;
  /** The ids of the cluster's nodes in ring order, voters first. */
  readonly nodes: ReadonlySignal<readonly string[]>;
  #endScenario: (() => void) | null = null;
  #keys = 0;
  #isPausedForPast = false;

  constructor(app: App, reducers: ReadonlySignal<TraceReducers | null>) {
    this.app = app;
    this.store = new ViewStore(app, reducers);
    const { past } = this.store;
    effect(() => past.recordFaults(app.faults.value, wallNowMs()));
    this.faults = computed(() => past.shown.value?.faults ?? app.faults.value);
    this.poll = computed(() => app.room.value?.poll ?? null);
    this.#names = computed(() => {
      const short = abbreviateNames(this.tabs.map(tabName));
      return new Map(this.tabs.map(({ id }, i) => [id, short[i] ?? '']));
    });
    this.safety = computed(() => {
      // Subscribe to the view state, because it changes whenever a new report can change the verdict.
      void this.store.panels.value;
      void app.room.value;
      const { run } = app.status.value;
      const safety = run === null ? null : app.quorate.safety(run);
      return safety === null || safety.invariants.length === 0 ? null : safety;
    });
    this.view = computed(() => this.#view());
    this.isOverview = computed(() => {
      const { groups } = this;
      if (groups.length === 0) return false;
      return this.chosenOverview.value ?? (groups.length > 1 && !groups.some((group) => group.own));
    });
    // Decide which traces to follow. A broadcast protocol shows all nodes' deliveries even on the user's own
    // node view.
    const shown = computed(() => {
      // The tab that owns a closed poll needs every trace to resolve it, whichever view it shows.
      if (this.isPollOwner && this.poll.value?.phase === 'closed') return 'run';
      // The overview needs only the node summaries.
      if (this.view.value === 'cluster') return this.isOverview.value ? 'nothing' : 'run';
      if (this.view.value !== 'my-node') return 'nothing';
      return this.kind === 'broadcast' || this.hasJoinedLate ? 'run' : 'own';
    });
    effect(() => app.setObserved(shown.value));
    const hasJoined = computed(() => (app.room.value?.version ?? 0) > 0);
    effect(() => {
      if (!hasJoined.value) return;
      // Read the status from the API, because the status signal updates slightly later than the room signal.
      const run = untracked(() => (this.isHost || app.watching ? null : app.quorate.status().run));
      this.lateJoin.value = run === null ? null : { run, joinedMs: wallNowMs() };
    });
    this.#followGroups();
    this.#followRuns();
    // Another group's log has different commands at the same indexes.
    this.ownCommands = computed(() => (app.status.value.isMember ? this.#ownCommands.value : noCommands));
    this.nodes = computed(() => {
      const { voters, incoming, learners } = app.status.value;
      const seen = [...this.store.panels.value.nodes.keys()].sort();
      if (voters.length === 0) return seen;
      // Non-voters also take part in a broadcast and learn a chosen value.
      if (this.kind !== 'log') return [...new Set([...voters, ...seen])];
      return [...new Set([...voters, ...incoming, ...learners])];
    });
    this.node = computed(() => {
      const chosen = this.chosenNode.value;
      if (chosen !== null && (this.groups.length === 0 || this.nodes.value.includes(chosen))) return chosen;
      const own = this.self?.id ?? null;
      if (own !== null && this.nodes.value.includes(own)) return own;
      return findCurrentLeader(this.store.panels.value) ?? this.nodes.value[0] ?? own;
    });
    this.inspectedNode = computed(() => (this.panel.value === 'node' ? this.node.value : null));
  }

  get tabs(): readonly TabInfo[] {
    return this.app.room.value?.tabs ?? [];
  }

  /** The groups of tabs that each run their own cluster. Empty if the whole room forms one cluster. */
  get groups(): readonly GroupInfo[] {
    return this.app.groups.value;
  }

  /**
   * The IDs of the tabs that submit commands to the cluster without being one of its servers. Empty while the
   * room is split into groups.
   */
  get clients(): readonly string[] {
    if (this.groups.length > 0) return [];
    return getEligibleVoterTabs(this.tabs).flatMap(({ id }) => (this.nodes.value.includes(id) ? [] : [id]));
  }

  /** The group that this tab's node belongs to, if any. */
  get ownGroup(): GroupInfo | undefined {
    return this.groups.find((group) => group.own);
  }

  get self(): TabInfo | undefined {
    return this.tabs.find((tab) => tab.self);
  }

  /** Whether this page is a projector view, which shows no secrets and no controls. */
  get isProjector(): boolean {
    return this.app.watching || this.isProjectorMode.value;
  }

  /** Whether this tab started the current poll. */
  get isPollOwner(): boolean {
    const { self } = this;
    return self !== undefined && this.poll.value?.by === self.id;
  }

  /**
   * Whether the classroom poll fills the screen. On the projector it does so until the poll closes. In a
   * student's tab it does so until the student dismisses the result.
   */
  get isPollFullScreen(): boolean {
    const poll = this.poll.value;
    if (poll === null) return false;
    if (this.isProjector) return poll.phase === 'open' || poll.phase === 'discuss';
    return !this.isPollOwner && poll.serial !== this.dismissedPoll.value;
  }

  get isHost(): boolean {
    return this.app.room.value?.host ?? false;
  }

  /**
   * Whether this tab may control the cluster, either as host or co-host or because students have that
   * permission.
   */
  get canControlCluster(): boolean {
    return this.app.room.value?.canControl ?? false;
  }

  /** Whether this tab may rename and remove tabs and change the students' permissions. */
  get canManageRoom(): boolean {
    const room = this.app.room.value;
    return room !== null && (room.host || room.coHost);
  }

  /** Whether a run is in progress, even if this tab's node has crashed or takes no part in it. */
  get isRunActive(): boolean {
    return this.app.status.value.run !== null;
  }

  /**
   * The id of the protocol run on screen. User actions pass this id along, so that a late action cannot
   * affect the next run.
   */
  get run(): string | undefined {
    return this.app.status.value.run ?? undefined;
  }

  /** The kind of the running protocol, or `'log'` if nothing is running. */
  get kind(): ProtocolKind {
    return findManifest(this.app.status.value.protocol ?? '')?.kind ?? 'log';
  }

  /** Whether the running protocol tolerates Byzantine nodes. */
  get toleratesByzantine(): boolean {
    return findManifest(this.app.status.value.protocol ?? '')?.faultModel.maxByzantineNodes !== undefined;
  }

  /** Whether the running protocol supports changing its voters and leader. */
  get supportsReconfiguration(): boolean {
    return findManifest(this.app.status.value.protocol ?? '')?.voters.canChange ?? false;
  }

  /** The display profile of the running protocol. */
  get profile(): ProtocolDisplayProfile {
    return getProtocolProfile(this.app.status.value.protocol);
  }

  /** The preset messages that users can submit with one press. */
  get presets(): SuggestedCommandValues {
    return this.app.room.value?.presets ?? strings.value.control.words;
  }

  /** Whether this tab joined the displayed run late and the user has not yet dismissed the recap. */
  get hasJoinedLate(): boolean {
    return this.lateJoin.value !== null && this.lateJoin.value.run === this.run;
  }

  /** Whether this tab may type its own messages and commands instead of choosing presets. */
  get canTypeFreely(): boolean {
    return this.presets.allowFreeText || this.canManageRoom;
  }

  get hostName(): string {
    return this.tabs.find((tab) => tab.host)?.name ?? strings.value.common.theHost;
  }

  tab(id: string): TabInfo | undefined {
    return this.tabs.find((tab) => tab.id === id);
  }

  /** Returns the shortest form of a tab's name that is unique in the room. */
  nameOf(id: string): string {
    return this.#names.value.get(id) ?? id.slice(0, 6);
  }

  show(view: ViewName): void {
    this.chosenView.value = view;
    const isAll = view === 'cluster' && this.chosenOverview.value === true;
    history.replaceState(
      history.state,
      '',
      location.hash.replace(screenInHash, isAll ? overviewHash : `#${view}`),
    );
  }

  /** Shows one group in the cluster view, or the overview of all groups if `run` is null. */
  showGroup(run: string | null): void {
    this.chosenOverview.value = run === null;
    if (run !== null) this.#selectGroup(run);
    this.show('cluster');
  }

  /**
   * Replaces the active scripted scenario, after calling the previous one's clean-up function. `end` is the
   * new scenario's clean-up function, or null for no scenario.
   */
  setScenario(end: (() => void) | null, scenarioName: string | null = null): void {
    this.#endScenario?.();
    this.#endScenario = end;
    this.scenarioName.value = scenarioName;
  }

  #followGroups(): void {
    effect(() => {
      // The own-node view always shows this tab's group, whichever group was viewed last.
      const own = this.ownGroup;
      if (this.view.value === 'my-node' && own?.shown === false) untracked(() => this.#selectGroup(own.run));
    });
    const areOn = computed(() => this.groups.length > 0);
    let wereOn = false;
    effect(() => {
      // Reset the choice when the groups stop, so that it does not apply to later groups.
      if (wereOn && !areOn.value) this.chosenOverview.value = null;
      wereOn = areOn.value;
    });
  }

  /**
   * Clears the user's selections and command results whenever a new run starts. Stopping a run does not clear
   * them.
   */
  #followRuns(): void {
    onRunChange(
      () => this.app.status.value.run,
      () => {
        this.jumpedTo.value = null;
        this.chosenEntry.value = null;
        this.chosenNode.value = null;
      },
    );
    onRunChange(
      () => this.#ownRun(),
      () => {
        this.sent.value = [];
        this.lastMessage.value = null;
        this.actionError.value = null;
        this.#ownCommands.value = new Map();
      },
    );
  }

  /** Returns the id of the run that receives this tab's commands. */
  #ownRun(): string | null {
    return this.groups.length === 0 ? this.app.status.value.run : (this.ownGroup?.run ?? null);
  }

  #selectGroup(run: string): void {
    this.chosenNode.value = null;
    this.act(async () => this.app.quorate.groups.show(run));
  }

  /** Selects which view the results pane shows, and persists the choice. */
  showResults(view: ResultsView): void {
    this.resultsView.value = view;
    savePreference(resultsKey, view);
  }

  /** Opens a side panel, or closes the open one if `panel` is null, and persists the choice. */
  showPanel(panel: SidePanelName | null): void {
    this.panel.value = panel;
    savePreference(panelKey, panel);
  }

  /** Selects a node and opens its inspector panel, or closes the panel if it already shows that node. */
  toggleInspector(node: string): void {
    const isOpen = this.inspectedNode.value === node;
    this.chosenNode.value = node;
    if (!this.app.watching) this.showPanel(isOpen ? null : 'node');
  }

  /** Returns why host-only controls are disabled in this tab, or null if they are enabled. */
  hostOnlyReason(): string | null {
    if (this.canControlCluster) return null;
    const text = strings.value;
    const host = this.tabs.find((tab) => tab.host);
    return host === undefined ? text.errors['not-host'] : text.common.onlyHost(host.name);
  }

  /** Returns why the cluster controls are disabled, or null if they are enabled. */
  controlsDisabledReason(): string | null {
    return this.historyDisabledReason() ?? this.hostOnlyReason();
  }

  /**
   * Returns the reason for disabling controls while an earlier time is displayed, or null while the view is
   * live.
   */
  historyDisabledReason(): string | null {
    return this.store.past.shown.value === null ? null : strings.value.common.isPast;
  }

  /** The last message submitted from this tab and its outcome. Null while the user is viewing the past. */
  get visibleLastMessage(): SentMessage | null {
    return this.store.past.shown.value === null ? this.lastMessage.value : null;
  }

  /** Returns why this tab cannot submit commands, or null if it can. */
  sendDisabledReason(): string | null {
    const text = strings.value;
    const historyDisabledReason = this.historyDisabledReason();
    if (historyDisabledReason !== null) return historyDisabledReason;
    if (this.app.watching) return text.common.notWatching;
    if (!this.isRunActive) return text.common.notRunning;
    if (!this.app.status.value.isMember) {
      const { ownGroup } = this;
      return ownGroup === undefined
        ? text.groups.onlyWatches
        : text.groups.elsewhere(text.groups.name(ownGroup.number));
    }
    return this.app.status.value.running ? null : text.common.crashed;
  }

  /** Runs a user action and displays any error in the UI's language. */
  act(action: () => Promise<unknown>): void {
    this.actionError.value = null;
    this.actInBackground(action);
  }

  /**
   * Runs an action that the user did not start and displays any error. It does not clear an earlier error.
   */
  actInBackground(action: () => Promise<unknown>): void {
    // The async wrapper turns a synchronous throw into a rejection.
    (async () => action())().catch((error: unknown) => {
      this.actionError.value = formatErrorMessage(error);
    });
  }

  /** Stores a cost measurement, replacing any earlier one for the same configuration. */
  storeCost(counted: CommandCostMeasurement): void {
    const isOther = ({ protocol, nodes, isViaFollower }: CommandCostMeasurement): boolean =>
      protocol !== counted.protocol || nodes !== counted.nodes || isViaFollower !== counted.isViaFollower;
    this.costs.value = [...this.costs.value.filter(isOther), counted];
  }

  /**
   * Shows the cluster as it was at an earlier time, and pauses it if this tab has permission.
   * Projector views follow, unless `isSearching` indicates that the user is still looking for the right time.
   */
  showTime(clusterMs: number, isSearching = false): void {
    if (!isSearching) publishReplayToProjectors(this, { fromMs: clusterMs, toMs: clusterMs, durationMs: 1 });
    this.#pauseForHistory();
    this.store.past.show(clusterMs);
  }

  /** Returns the index of the timeline event before the displayed time, or null if there is none. */
  previousEventIndex(): number | null {
    return previousEventIndex(
      this.store.timelineView.value.narration.events,
      this.store.past.shown.value?.clusterMs ?? null,
    );
  }

  stepBack(): void {
    const before = this.previousEventIndex();
    if (before !== null)
      this.showTime(
        convertTimelinePositionToTime(this.store.timelineView.peek().narration.events, before, 0),
      );
  }

  /** Replays the lead-up to a timeline event in slow motion, in this tab and in projector views. */
  replay(replay: ReplayRange): void {
    this.#pauseForHistory();
    this.store.past.replay(replay.fromMs, replay.toMs, replay.durationMs);
    publishReplayToProjectors(this, replay);
  }

  #pauseForHistory(): void {
    const { quorate } = this.app;
    if (
      this.store.past.shown.peek() === null &&
      this.canControlCluster &&
      this.isRunActive &&
      !quorate.status().paused
    ) {
      this.#isPausedForPast = true;
      this.act(() => quorate.pause(this.run));
    }
  }

  /** Returns to the live view, and resumes the run if it was paused to show an earlier time. */
  goToNow(): void {
    publishReplayToProjectors(this, null);
    this.jumpedTo.value = null;
    this.store.past.show(null);
    this.store.requestRedraw();
    if (this.#isPausedForPast && this.isRunActive) this.act(() => this.app.quorate.resume(this.run));
    this.#isPausedForPast = false;
  }

  /** Pauses or resumes the run. It queries the current status, because the rendered one may be 250 ms old. */
  togglePause(): void {
    const { quorate } = this.app;
    this.act(() => (quorate.status().paused ? quorate.resume(this.run) : quorate.pause(this.run)));
  }

  submit(command: Command): void {
    this.#keys += 1;
    const key = this.#keys;
    const settle = (outcome: SentCommand['outcome']): void => {
      this.sent.value = this.sent.value.map((sent) => (sent.key === key ? { ...sent, outcome } : sent));
    };
    const first: SentCommand = { key, text: formatCommandText(command), outcome: { type: 'waiting' } };
    this.sent.value = [first, ...this.sent.value].slice(0, maxSentCommands);
    const run = this.#ownRun();
    this.app.quorate.submit(command).then(
      (result) => {
        settle({ type: 'result', result });
        if ('index' in result && run === this.#ownRun()) this.#recordOwnCommand(result.index, first.text);
      },
      (error: unknown) => settle({ type: 'error', message: formatErrorMessage(error) }),
    );
  }

  /** Broadcasts a message, or proposes it as the value in single-decree Paxos. */
  sendMessage(text: string): void {
    const first: SentMessage = { text, outcome: { type: 'waiting' } };
    const settle = (outcome: SentMessage['outcome']): void => {
      // Ignore the outcome if another message has been sent or another run has started since.
      if (this.lastMessage.value === first) this.lastMessage.value = { text, outcome };
    };
    this.lastMessage.value = first;
    this.#broadcastOrPropose(text).then(settle, (error: unknown) =>
      settle({ type: 'error', message: formatErrorMessage(error) }),
    );
  }

  async #broadcastOrPropose(text: string): Promise<SentMessage['outcome']> {
    const { quorate } = this.app;
    const run = this.#ownRun();
    const { kind } = this;
    if (kind === 'decision') return { type: 'chosen', choice: await quorate.propose(text) };
    const { sequence } = await quorate.broadcast(text);
    if (kind === 'log' && run === this.#ownRun()) this.#recordOwnCommand(sequence, text);
    return { type: 'sent', sequence };
  }

  #recordOwnCommand(index: number, text: string): void {
    this.#ownCommands.value = new Map(
      [...this.#ownCommands.value, [index, text] as const].slice(-maxOwnCommands),
    );
  }

  #view(): ViewName {
    const chosen = this.chosenView.value;
    const hasOwnNode = !this.app.watching;
    if (chosen !== null && (chosen !== 'my-node' || hasOwnNode)) return chosen;
    if (!this.isRunActive) return 'lobby';
    return hasOwnNode && !this.isHost && innerWidth < narrowPx ? 'my-node' : 'cluster';
  }
}

/** Calls `then` whenever a different run starts. */
function onRunChange(runOf: () => string | null, then: () => void): void {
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

/** Returns the enclosing `Screen`. Throws if called outside a `ScreenProvider`. */
export function useScreen(): Screen {
  const screen = useContext(ScreenContext);
  if (screen === null) throw new Error('useScreen() must be called inside a ScreenProvider.');
  return screen;
}

/**
 * Matches a suggested API call, such as `: quorate.start()`, at the end of an error message. The UI strips
 * it, because its users press buttons instead of calling the API.
 */
const apiCallHint = /: quorate\.[\w.]+\(\)(?=\.$)/;

/**
 * Returns the text of an error in the UI's language. In English it prefers the error's own message, which is
 * more specific than the text for its code.
 */
export function formatErrorMessage(error: unknown): string {
  const message = error instanceof Error ? error.message : String(error);
  const code = typeof error === 'object' && error !== null && 'code' in error ? String(error.code) : '';
  const known: string | undefined = isCode(code) ? strings.peek().errors[code] : undefined;
  if (known === undefined) return message;
  return language.peek() === 'en' && message !== '' ? message.replace(apiCallHint, '') : known;
}

function isCode(code: string): code is QuorateErrorCode {
  return Object.hasOwn(strings.peek().errors, code);
}

function screenHash(): string {
  return screenInHash.exec(location.hash)?.[0] ?? '';
}

function viewOfHash(): ViewName | null {
  if (screenHash() === overviewHash) return 'cluster';
  const hash = screenHash().slice(1);
  return hash === 'lobby' || hash === 'cluster' || hash === 'my-node' ? hash : null;
}

/** Returns the value persisted under `key` if it is one of `choices`, or null otherwise. */
function remembered<Choice extends string>(key: string, choices: readonly Choice[]): Choice | null {
  const stored = loadPreference(key);
  return choices.find((choice) => choice === stored) ?? null;
}
