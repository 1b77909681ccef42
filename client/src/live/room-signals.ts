import { batch, type Signal, signal } from '@preact/signals';
import { Coalesced } from '@quorate/shared/core';
import type { TraceEvent } from '@quorate/shared/trace';
import type { Enlarged, Evidence, GroupInfo, Replayed, RoomInfo, Shown, Status } from '../api/types.js';
import { Listeners } from '../mesh/index.js';
import type { Quorate, Room } from '../room/index.js';
import type { ActiveFault } from '../views/index.js';

/** A new status redraws all that shows some of it, so it comes no more often than a person can read. */
const statusEveryMs = (): number => 250;
/** Forty tabs have something to tell of themselves some hundred times a second while they meet. Real ms. */
const refreshEveryMs = (): number => 200;

/** Who asks where they are may open the Stage first. */
const flashMs = 5_000;

/** A room as signals for the screens, once there is one. The room's own scheduler says how often they change. */
export class RoomSignals {
  readonly room: Signal<RoomInfo | null> = signal(null);
  readonly status: Signal<Status>;
  readonly groups: Signal<readonly GroupInfo[]> = signal([]);
  readonly faults: Signal<readonly ActiveFault[]> = signal([]);
  readonly evidence: Signal<readonly Evidence[]> = signal([]);
  readonly flashed: Signal<{ readonly node: string; readonly serial: number } | null> = signal(null);
  /** Some tab of the room runs another version of Quorate. */
  readonly isMixed = signal(false);
  readonly quorate: Quorate;
  readonly #traced = new Listeners<[events: readonly TraceEvent[]]>();
  #room: Room | null = null;
  #shown: Shown = 'own';
  #flashSerial = 0;

  constructor(quorate: Quorate) {
    this.quorate = quorate;
    this.status = signal(quorate.status());
  }

  onTrace(listener: (events: readonly TraceEvent[]) => void): () => void {
    return this.#traced.add(listener);
  }

  look(shown: Shown): void {
    this.#shown = shown;
    this.#room?.trace.look(shown);
  }

  flash(): void {
    this.#flashSerial += 1;
    this.#room?.flash(this.#flashSerial);
  }

  replay(replayed: Replayed | null): void {
    this.#room?.walls.replay(replayed);
  }

  enlarge(enlarged: Enlarged | null): void {
    this.#room?.walls.enlarge(enlarged);
  }

  /** From now on the signals tell of this room, to which `quorate` is attached. */
  follow(room: Room): void {
    const { scheduler } = room.page;
    const refreshing = new Coalesced(() => this.#refresh(room), refreshEveryMs, scheduler);
    const isNewRun = (): boolean => (room.runInView?.id ?? null) !== this.status.peek().run;
    // A new run must come with the current tabs. Otherwise a node that Start has just restarted appears to crash in it.
    const read = (): void => (isNewRun() ? this.#refresh(room) : this.#readStatus(room));
    const reading = new Coalesced(read, statusEveryMs, scheduler);
    const { telemetry, summaries } = room.trace;
    // A page that nobody sees draws nothing. Whoever looks at it next finds all that has come meanwhile.
    const ifSeen = (run: () => void) => () => (room.page.isHidden() ? undefined : run());
    room.onChange(ifSeen(() => refreshing.ask()));
    summaries.on(ifSeen(() => reading.ask()));
    room.page.onVisibility(ifSeen(() => refreshing.ask()));
    // None comes while nobody sees the page.
    telemetry.on((events) => {
      // What is told of a run is recorded as its past only once it is the one that is looked at.
      if (isNewRun()) this.#refresh(room);
      else reading.ask();
      this.#traced.emit(events);
    });
    room.onFlash((node, serial) => {
      const flashed = { node, serial };
      this.flashed.value = flashed;
      // Else it would flash once more on each Stage that is opened.
      scheduler.after(flashMs, () => {
        if (this.flashed.value === flashed) this.flashed.value = null;
      });
    });
    this.#room = room;
    room.trace.look(this.#shown);
    this.#refresh(room);
  }

  #refresh(room: Room): void {
    this.room.value = room.info();
    this.isMixed.value = room.isMixed;
    this.#readStatus(room);
  }

  /** Together: nothing must be drawn of one run under the name of another. */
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
          touched: room.trace.faultCounts.of(id),
        }));
    });
  }
}
