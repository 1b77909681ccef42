import { nextBoolean, pickRandom, type RandomState, seedRandom } from '@quorate/protocols/core';
import type { LabDriver } from '../../src/activities/lab/driver.js';
import type { Lab } from '../../src/activities/lab/lab.js';
import { StageCancelledError } from '../../src/activities/stage/stage.js';
import { QuorateError } from '../../src/api/error.js';
import type { LabProgress } from '../../src/api/labs.js';
import type { Room } from '../../src/room/index.js';
import { driveLab } from '../labs/room-lab.js';
import type { VirtualTab } from '../simulated-room/virtual-tab.js';
import { Oracle } from './oracle.js';
import { type Attendance, PhoneRoom } from './phone-room.js';

export const turnMs = 500;

export const network = { name: 'the network' } as const;
export type Network = typeof network;

export type Page = { readonly tab: VirtualTab; readonly driver: LabDriver };

/** One group's phones, with the lab's page on each. */
export class Table {
  readonly lab: Lab;
  readonly room: PhoneRoom;
  readonly oracle: Oracle;
  /** The people and the network, while they are having an accident. */
  readonly away = new Set<VirtualTab | Network>();
  /** The latest time at which an accident was in progress, or a wrong move was made. */
  disturbedAtMs = 0;
  /** The time until which the group talks instead of playing. */
  talksUntilMs = 0;
  /** Called when a page is about to record a progress. */
  readonly recordListeners: ((page: Page, next: LabProgress) => void)[] = [];
  readonly #description: string;
  readonly #random: RandomState;
  /** The driver of each page, with the serial number of its assignment. */
  readonly #drivers = new WeakMap<Room, { readonly serial: number; readonly driver: LabDriver }>();
  readonly #names = new Map<string, string>();
  readonly #log: string[] = [];
  readonly #errors: unknown[] = [];

  constructor(lab: Lab, size: number, seed: number, attendance: Attendance) {
    this.lab = lab;
    this.#random = seedRandom(seed, lab.text.value.title);
    const maxDelayMs = this.pick([3, 30, 150]);
    this.room = new PhoneRoom(size, seed, maxDelayMs, attendance);
    this.oracle = new Oracle(this.room);
    this.#description = `${size} students, delays of up to ${maxDelayMs} ms, ${JSON.stringify(attendance)}`;
  }

  get nowMs(): number {
    return this.room.clock.now();
  }

  /** The pages that are visible, with the latest progress first. */
  get pages(): readonly Page[] {
    const getRevision = ({ tab }: Page) => tab.room.document?.group?.lab?.revision ?? 0;
    return this.room.students
      .flatMap((tab) => {
        const driver = tab.isOpen && !tab.isHidden ? this.#findDriver(tab) : undefined;
        return driver === undefined ? [] : { tab, driver };
      })
      .sort((a, b) => getRevision(b) - getRevision(a));
  }

  #findDriver({ room }: VirtualTab): LabDriver | undefined {
    const { serial, driver } = this.#drivers.get(room) ?? {};
    return serial === room.document?.groupWork?.assignment?.serial ? driver : undefined;
  }

  /** Returns the page of the student whose phone runs a node, if it is visible. */
  findPage(node: string): Page | undefined {
    return this.pages.find(({ tab }) => tab === this.room.findOwner(node));
  }

  pick<Item>(items: readonly Item[]): Item {
    return pickRandom(this.#random, items);
  }

  chance(probability: number): boolean {
    return nextBoolean(this.#random, probability);
  }

  /** Adds a line to the history that a failure prints. */
  note(text: string): void {
    this.#log.push(`${(this.nowMs / 1_000).toFixed(1)} s: ${text}`);
  }

  /** Makes the current turn throw. */
  fail(reason: string): void {
    const text = [`${reason}, at ${this.nowMs / 1_000} s`, this.#description, ...this.#log.slice(-60)].join(
      '\n',
    );
    this.#errors.push(
      new Error([...this.#names].reduce((named, [id, name]) => named.replaceAll(id, name), text)),
    );
  }

  /** Runs a user's action in the background. It may be refused, but any other error is a failure. */
  act(action: () => unknown): void {
    (async () => action())().catch((error: unknown) => {
      if (error instanceof QuorateError) this.note(`refused: ${error.code}`);
      else if (!(error instanceof StageCancelledError))
        this.fail(error instanceof Error ? `${error.stack}` : `${error}`);
    });
  }

  /** Lets `turnMs` pass, and starts a driver on each page that shows the lab. */
  async turn(): Promise<void> {
    const { room } = this;
    this.oracle.sample();
    await room.waitFor(new Promise<void>((resolve) => void room.clock.after(turnMs, resolve)));
    if (this.away.size > 0) this.disturbedAtMs = this.nowMs;
    for (const tab of room.students) {
      this.#names.set(tab.id, tab.name);
      for (const [slot, { id }] of tab.spares) this.#names.set(id, `${tab.name}+${slot}`);
      if (!tab.isOpen || tab.isFrozen || this.#findDriver(tab) || tab.quorate.status().group === null)
        continue;
      const assignment = tab.room.document?.groupWork?.assignment;
      if (assignment?.activity.kind !== 'lab') continue;
      const driver = driveLab(tab, this.lab);
      this.#drivers.set(tab.room, { serial: assignment.serial, driver });
      const { record } = driver.store;
      driver.store.record = (next) => {
        for (const listener of this.recordListeners) listener({ tab, driver }, next);
        return record(next);
      };
    }
    if (this.#errors.length > 0) throw this.#errors[0];
  }
}
