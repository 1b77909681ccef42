import { computed, type ReadonlySignal, type Signal, signal } from '@preact/signals';
import { type Cluster, isRunActive } from '../cluster/cluster.js';
import { loadPreference, savePreference } from '../preferences.js';
import type { RoomSignals } from '../room/index.js';
import { getRoomInfo, isHost, isSpectator } from './room.js';

/** The names of the main screens inside a room. */
export type ViewName = 'lobby' | 'cluster' | 'my-node';

const panelKey = 'quorate.panel';
const overviewHash = '#overview';
/** Matches the screen's name in the URL hash. The playground appends its own state after a `~`. */
const screenInHash = /^[^~]*/;
/** Below this width in pixels, a student sees their own node by default instead of the cluster view. */
const narrowPx = 720;

/** Which screen, panel and dialog the page shows. The screen is kept in the URL hash. */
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
  /** The name of the open dialog, or null. */
  readonly overlay: Signal<string | null> = signal(null);
  /** The name of the panel that the user chose to show beside the cluster diagram, or null for the default. */
  readonly panel: Signal<string | null> = signal(loadPreference(panelKey));
  /**
   * The name of the panel that the teacher has selected to override the current lesson step's panel, or null.
   */
  readonly stepPanel: Signal<string | null> = signal(null);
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
      const info = getRoomInfo(room);
      return Boolean(info?.groupWork?.assignment) && (this.chosenOverview.value ?? info?.group === null);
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

  /** Selects the panel beside the cluster diagram, and persists the choice. */
  showPanel(panel: string): void {
    this.panel.value = panel;
    savePreference(panelKey, panel);
  }

  /** Opens a dialog, or closes it if it is already open. */
  toggleOverlay(name: string): void {
    this.overlay.value = this.overlay.value === name ? null : name;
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
