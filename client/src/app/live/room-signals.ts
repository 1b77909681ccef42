import { batch, type Signal, signal } from '@preact/signals';
import { Throttle } from '@quorate/shared/core';
import type { TraceEvent } from '@quorate/shared/trace';
import type {
  ClusterStatus,
  EquivocationEvidence,
  GroupInfo,
  ProjectorOverlay,
  ProjectorReplay,
  RoomInfo,
  TraceScope,
} from '../../api/types.js';
import { Listeners } from '../../net/index.js';
import type { Quorate, Room } from '../../room/index.js';
import type { ActiveFault } from '../index.js';

/**
 * Minimum interval between status updates. Each one re-renders many components, and users cannot read faster
 * than this.
 */
const statusEveryMs = (): number => 250;
/**
 * Minimum interval, in real ms, between UI updates of the room's state. Without it, forty joining tabs would
 * cause about a hundred updates per second.
 */
const refreshEveryMs = (): number => 200;

/**
 * How long a node stays highlighted after its user asks to locate it. It is long enough to switch to the
 * screen that draws the nodes.
 */
const flashMs = 5_000;

/** Exposes a room's state as reactive signals for the UI, with updates throttled on the room's scheduler. */
export class ReactiveRoomState {
  readonly room: Signal<RoomInfo | null> = signal(null);
  readonly status: Signal<ClusterStatus>;
  readonly groups: Signal<readonly GroupInfo[]> = signal([]);
  readonly faults: Signal<readonly ActiveFault[]> = signal([]);
  readonly evidence: Signal<readonly EquivocationEvidence[]> = signal([]);
  readonly flashed: Signal<{ readonly node: string; readonly serial: number } | null> = signal(null);
  /** Whether any tab in the room runs a different version of Quorate. */
  readonly isMixed = signal(false);
  readonly quorate: Quorate;
  readonly #traced = new Listeners<[events: readonly TraceEvent[]]>();
  #room: Room | null = null;
  #shown: TraceScope = 'own';
  #flashSerial = 0;

  constructor(quorate: Quorate) {
    this.quorate = quorate;
    this.status = signal(quorate.status());
  }

  onTrace(listener: (events: readonly TraceEvent[]) => void): () => void {
    return this.#traced.add(listener);
  }

  setObserved(shown: TraceScope): void {
    this.#shown = shown;
    this.#room?.trace.setScope(shown);
  }

  flash(): void {
    this.#flashSerial += 1;
    this.#room?.flash(this.#flashSerial);
  }

  replay(replayed: ProjectorReplay | null): void {
    this.#room?.projector.setProjectorReplay(replayed);
  }

  enlarge(enlarged: ProjectorOverlay | null): void {
    this.#room?.projector.setProjectorOverlay(enlarged);
  }

  /** Starts updating the signals from `room`. `quorate` must already be attached to the same room. */
  follow(room: Room): void {
    const { scheduler } = room.page;
    const refreshing = new Throttle(() => this.#refresh(room), refreshEveryMs, scheduler);
    const isNewRun = (): boolean => (room.runInView?.id ?? null) !== this.status.peek().run;
    // Refresh the tabs together with a new run. Otherwise a node that Start has just restarted appears to
    // crash in that run.
    const read = (): void => (isNewRun() ? this.#refresh(room) : this.#readStatus(room));
    const reading = new Throttle(read, statusEveryMs, scheduler);
    const { telemetry, summaries } = room.trace;
    // Skip updates while the page is hidden. It refreshes when it becomes visible again.
    const ifVisible = (run: () => void) => () => (room.page.isHidden() ? undefined : run());
    room.onChange(ifVisible(() => refreshing.request()));
    summaries.on(ifVisible(() => reading.request()));
    room.page.onVisibility(ifVisible(() => refreshing.request()));
    // No trace events arrive while the page is hidden.
    telemetry.on((events) => {
      // Switch to the new run first, because the views record events only for the current run.
      if (isNewRun()) this.#refresh(room);
      else reading.request();
      this.#traced.emit(events);
    });
    room.onFlash((node, serial) => {
      const flashed = { node, serial };
      this.flashed.value = flashed;
      // Clear the highlight, or it would repeat whenever a cluster view is opened.
      scheduler.after(flashMs, () => {
        if (this.flashed.value === flashed) this.flashed.value = null;
      });
    });
    this.#room = room;
    room.trace.setScope(this.#shown);
    this.#refresh(room);
  }

  #refresh(room: Room): void {
    this.room.value = room.info();
    this.isMixed.value = room.hasMixedVersions;
    this.#readStatus(room);
  }

  /** Updates the run's signals in one batch, so that the UI never mixes data from two runs. */
  #readStatus(room: Room): void {
    batch(() => {
      this.status.value = this.quorate.status();
      this.evidence.value = this.quorate.evidence();
      const groups = this.quorate.groups.list();
      if (groups.length > 0 || this.groups.value.length > 0) this.groups.value = groups;
      const faults = room.runInView?.faults ?? [];
      if (faults.length > 0 || this.faults.value.length > 0)
        this.faults.value = faults.map(({ id, fault }) => ({
          id,
          fault,
          touched: room.trace.faultCounts.total(id),
        }));
    });
  }
}
