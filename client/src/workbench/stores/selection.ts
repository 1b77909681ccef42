import { computed, type ReadonlySignal, type Signal, signal } from '@preact/signals';
import { type Cluster, onRunChange } from '../../cluster/cluster.js';
import type { InspectorSubject, Subject } from '../../figure/shapes.js';
import type { RoomSignals } from '../../room/index.js';
import { isSpectator } from './room.js';

/** What the user has selected in the displayed run. The selection is cleared when a new run starts. */
export class SelectionStore {
  /** The subject of the inspector, or null while it is closed. */
  readonly inspected: Signal<InspectorSubject | null> = signal(null);
  readonly inspectedNode: ReadonlySignal<string | null> = computed(() => this.inspected.value?.node ?? null);
  /** The node, link or message whose menu is open, and its place in the window. */
  readonly menu: Signal<{ readonly subject: Subject; readonly anchor: DOMRect } | null> = signal(null);
  readonly #room: RoomSignals | null;

  constructor(cluster: Cluster, room: RoomSignals | null) {
    this.#room = room;
    onRunChange(cluster, () => this.clear());
  }

  clear(): void {
    this.inspected.value = null;
    this.menu.value = null;
  }

  /** Opens the menu of a subject's actions. A spectator has no menu. */
  openMenu(subject: Subject, anchor: DOMRect): void {
    if (!isSpectator(this.#room)) this.menu.value = { subject, anchor };
  }

  /** Opens the inspector, or closes it if `subject` is null. A spectator has no inspector. */
  inspect(subject: InspectorSubject | null): void {
    if (!isSpectator(this.#room)) this.inspected.value = subject;
  }
}
