import { computed, type ReadonlySignal, type Signal, signal } from '@preact/signals';
import { type Cluster, isRunActive } from '../cluster/cluster.js';
import { loadPreference, savePreference } from '../preferences.js';
import type { RoomSignals } from '../room/index.js';
import { getGroups, isHost, isSpectator } from './room.js';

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

const resultsKey = 'quorate.results';
const panelKey = 'quorate.panel';
const overviewHash = '#overview';
/** Matches the screen's name in the URL hash. The playground appends its own state after a `~`. */
const screenInHash = /^[^~]*/;
/** Below this width in pixels, a student sees their own node by default instead of the cluster view. */
const narrowPx = 720;

/** Which screen, pane, side panel and dialog the page shows. The screen is kept in the URL hash. */
export class NavigationStore {
  /**
   * The view that the user selected. If null, the lobby is shown until a run starts, and then the cluster
   * view (or the user's own node on a phone).
   */
  readonly chosenView: Signal<ViewName | null> = signal(viewOfHash());
  /**
   * The user's choice of whether to show all groups (independent clusters in one room) at once.
   * Null selects the default, which is to show all if there are several and this tab belongs to none.
   */
  readonly chosenOverview: Signal<boolean | null> = signal(screenHash() === overviewHash ? true : null);
  readonly overlay: Signal<'code' | 'keys' | 'refused' | 'evidence' | 'new-poll' | null> = signal(null);
  readonly pane: Signal<ClusterViewPane> = signal('cluster');
  readonly resultsView: Signal<ResultsView> = signal(remembered(resultsKey, resultsViews) ?? 'history');
  readonly panel: Signal<SidePanelName | null> = signal(remembered(panelKey, sidePanelsWithButton));
  /** Whether the user has switched this tab to the projector view. */
  readonly isProjectorMode: Signal<boolean> = signal(false);
  readonly view: ReadonlySignal<ViewName>;
  readonly isOverview: ReadonlySignal<boolean>;
  readonly #room: RoomSignals | null;

  constructor(cluster: Cluster, room: RoomSignals | null) {
    this.#room = room;
    this.view = computed(() => {
      const chosen = this.chosenView.value;
      const hasOwnNode = !isSpectator(room);
      if (chosen !== null && (chosen !== 'my-node' || hasOwnNode)) return chosen;
      if (!isRunActive(cluster)) return 'lobby';
      const isStudent = room !== null && hasOwnNode && !isHost(room);
      return isStudent && innerWidth < narrowPx ? 'my-node' : 'cluster';
    });
    this.isOverview = computed(() => {
      const groups = getGroups(room);
      if (groups.length === 0) return false;
      return this.chosenOverview.value ?? (groups.length > 1 && !groups.some((group) => group.own));
    });
  }

  /** Whether this page is a projector view, which shows no secrets and no controls. */
  get isProjector(): boolean {
    return isSpectator(this.#room) || this.isProjectorMode.value;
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
