import { CounterSchema, compareIds, maxCounter, type NodeId } from '@quorate/shared/core';
import { DisplayNameSchema, NodeIdSchema } from '@quorate/shared/wire';
import * as v from 'valibot';
import { Listeners } from '../../net/index.js';
import { RunIdSchema } from '../document/run-id.js';

/** Maximum number of tabs remembered in a room, including closed ones. Tabs that left are evicted first. */
export const maxTabs = 256;

/** Maximum length of a projected panel's data. It is enough to list every tab of a full room. */
export const maxProjectorDataLength = 8_192;

const TimelinePositionSchema = v.pipe(v.number(), v.finite(), v.minValue(0));
const ProjectorReplaySchema = v.object({
  serial: CounterSchema,
  run: RunIdSchema,
  from: TimelinePositionSchema,
  to: TimelinePositionSchema,
  durationMs: v.pipe(CounterSchema, v.maxValue(60_000)),
});
const ProjectorPanelSchema = v.object({
  /**
   * A logical timestamp that orders panel selections. It is higher than that of any selection the tab had
   * seen.
   */
  serial: CounterSchema,
  name: v.pipe(v.string(), v.maxLength(64)),
  data: v.nullable(v.pipe(v.string(), v.maxLength(maxProjectorDataLength))),
});

/**
 * The record that a tab publishes about itself. Only that tab changes it, and `stamp` increases with every
 * change, across reloads.
 */
export const TabRecordSchema = v.object({
  id: NodeIdSchema,
  /** The Ed25519 public key from which the tab's id is derived. Null for an observer. */
  publicKey: v.nullable(
    v.pipe(
      v.instance(Uint8Array),
      v.length(32),
      v.transform((key) => key.slice()),
    ),
  ),
  name: DisplayNameSchema,
  /** When the tab first joined, in ms since the Unix epoch. */
  joinedMs: CounterSchema,
  stamp: CounterSchema,
  watching: v.boolean(),
  hidden: v.boolean(),
  left: v.boolean(),
  nodeState: v.picklist(['idle', 'running', 'crashed']),
  browser: v.pipe(v.string(), v.maxLength(80)),
  /** Set if another tab opened this one only to add a node. Polls do not wait for its answer. */
  extra: v.exactOptional(v.literal(true)),
  /**
   * The serial number of the last poll that the tab answered. It shows that the tab has answered without
   * revealing its choice.
   */
  answered: v.optional(CounterSchema, 0),
  /**
   * The number of answers to the poll that this tab opened. Large rooms use it instead of counting each tab's
   * `answered` field.
   */
  answerCount: v.exactOptional(v.object({ serial: CounterSchema, count: CounterSchema })),
  /**
   * The replay that the tab asks the classroom's projector screens to show. It is ignored unless the tab is
   * the host or a co-host.
   */
  projectorReplay: v.optional(v.nullable(ProjectorReplaySchema), null),
  /**
   * The dialog that the tab asks the classroom's projector screens to show over the cluster. It is ignored
   * unless the tab is the host or a co-host.
   */
  projectorOverlay: v.optional(v.nullable(v.picklist(['code', 'evidence'])), null),
  /** The panel that the tab has selected. It is ignored unless the tab is the host or a co-host. */
  projectorPanel: v.optional(v.nullable(ProjectorPanelSchema), null),
  /** The X25519 key that authenticates the set-up of tunnels. Each page load in a large room has a new one. */
  tunnelKey: v.exactOptional(v.pipe(v.string(), v.regex(/^[0-9a-f]{64}$/))),
  /** The ids of the tabs to which it has an open link. */
  links: v.pipe(v.array(NodeIdSchema), v.maxLength(maxTabs)),
  /**
   * The tab's links that are not direct, because they go through a TURN server or the application server's
   * relay.
   */
  indirectLinks: v.exactOptional(
    v.pipe(
      v.array(v.object({ to: NodeIdSchema, by: v.picklist(['turn', 'relayed']) })),
      v.maxLength(maxTabs),
    ),
  ),
});

export type TabRecord = v.InferOutput<typeof TabRecordSchema>;

/**
 * Returns true if `record` has a higher version (`stamp`) than `current`. Once the version has reached its
 * maximum, the record received last wins, so that a tab can still publish updates.
 */
function isNewer(record: TabRecord, current: TabRecord): boolean {
  return record.stamp > current.stamp || (record.stamp === maxCounter && current.stamp === maxCounter);
}

/** Stores the newest known record of each tab in the room. */
export class Roster {
  readonly #records = new Map<NodeId, TabRecord>();
  /** The result of `list`, or null if the records have changed since. */
  #sorted: readonly TabRecord[] | null = null;
  readonly #forgotten = new Listeners<[id: NodeId]>();
  readonly onForget = this.#forgotten.add;

  constructor(records: readonly TabRecord[] = []) {
    for (const record of records) this.merge(record);
  }

  get size(): number {
    return this.#records.size;
  }

  get(id: NodeId): TabRecord | undefined {
    return this.#records.get(id);
  }

  /** Returns the links that a tab reports having. */
  linksOf(id: NodeId): readonly NodeId[] {
    return this.#records.get(id)?.links ?? [];
  }

  /**
   * Stores a record if it is newer than the current one, and returns whether it was stored. A full roster
   * first evicts tabs that left, then the one absent the longest. Tabs for which `isLinked` is true are never
   * evicted.
   */
  merge(record: TabRecord, isLinked: (id: NodeId) => boolean = () => false): boolean {
    const current = this.#records.get(record.id);
    if (current !== undefined && !isNewer(record, current)) return false;
    if (current === undefined && this.#records.size >= maxTabs && !this.#forgetOne(isLinked)) return false;
    this.#records.set(record.id, record);
    this.#sorted = null;
    return true;
  }

  /**
   * Copies the projector settings from `record` to the stored record of the same tab. It does so even if the
   * stored record has a newer `stamp`, because that may be forged.
   */
  setProjectorFields(record: TabRecord): void {
    const current = this.#records.get(record.id);
    if (current === undefined) return;
    this.#records.set(record.id, { ...current, ...pickProjectorFields(record) });
    this.#sorted = null;
  }

  forget(id: NodeId): void {
    this.#sorted = null;
    if (this.#records.delete(id)) this.#forgotten.emit(id);
  }

  /** Returns all records in join order. */
  list(): readonly TabRecord[] {
    this.#sorted ??= [...this.#records.values()].sort(
      (a, b) => a.joinedMs - b.joinedMs || compareIds(a.id, b.id),
    );
    return this.#sorted;
  }

  #forgetOne(isLinked: (id: NodeId) => boolean): boolean {
    const gone = this.list().filter((record) => !isLinked(record.id));
    const byAge = gone.sort((a, b) => Number(b.left) - Number(a.left) || a.stamp - b.stamp);
    const [first] = byAge;
    if (first === undefined) return false;
    this.forget(first.id);
    return true;
  }
}

/** The fields of a tab's record that control the projector views. */
export type ProjectorField = 'projectorReplay' | 'projectorOverlay' | 'projectorPanel';

/** Returns a record's projector fields. Missing ones are null. */
export function pickProjectorFields(record: Partial<TabRecord> = {}): Pick<TabRecord, ProjectorField> {
  const { projectorReplay = null, projectorOverlay = null, projectorPanel = null } = record;
  return { projectorReplay, projectorOverlay, projectorPanel };
}
