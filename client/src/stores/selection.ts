import { computed, type ReadonlySignal, type Signal, signal } from '@preact/signals';
import type { Cluster } from '../cluster/cluster.js';
import { findCurrentLeader } from '../model/view-state/state.js';
import type { RoomSignals } from '../room/index.js';
import type { NavigationStore } from './navigation.js';
import { getGroups, isSpectator } from './room.js';
import type { Roster } from './roster.js';
import { onRunChange } from './run-change.js';
import type { ViewStore } from './view-store.js';

/** The node and the log entry that the user has selected. Both are cleared when a new run starts. */
export class SelectionStore {
  readonly chosenNode: Signal<string | null> = signal(null);
  /** The index of the log entry that is highlighted across all logs. */
  readonly chosenEntry: Signal<number | null> = signal(null);
  /** The chosen node. It defaults to the user's own node, and then to the leader. */
  readonly node: ReadonlySignal<string | null>;
  /** The selected node while its inspector panel is open, or null otherwise. */
  readonly inspectedNode: ReadonlySignal<string | null>;
  readonly #room: RoomSignals | null;
  readonly #navigation: NavigationStore;

  constructor(
    cluster: Cluster,
    room: RoomSignals | null,
    viewStore: ViewStore,
    roster: Roster,
    navigation: NavigationStore,
  ) {
    this.#room = room;
    this.#navigation = navigation;
    this.node = computed(() => {
      const { nodes } = roster;
      const chosen = this.chosenNode.value;
      if (chosen !== null && (getGroups(room).length === 0 || nodes.value.includes(chosen))) return chosen;
      const own = roster.self?.id ?? null;
      if (own !== null && nodes.value.includes(own)) return own;
      return findCurrentLeader(viewStore.panels.value) ?? nodes.value[0] ?? own;
    });
    this.inspectedNode = computed(() => (navigation.panel.value === 'node' ? this.node.value : null));
    onRunChange(
      () => cluster.status.value.run,
      () => {
        this.chosenEntry.value = null;
        this.chosenNode.value = null;
      },
    );
  }

  /** Selects a node and opens its inspector panel, or closes the panel if it already shows that node. */
  toggleInspector(node: string): void {
    const isOpen = this.inspectedNode.value === node;
    this.chosenNode.value = node;
    if (!isSpectator(this.#room)) this.#navigation.showPanel(isOpen ? null : 'node');
  }
}
