import { CounterSchema, compareIds, type NodeId } from '@quorate/protocols/core';
import { NodeIdSchema, TicketSchema } from '@quorate/runtime/wire';
import * as v from 'valibot';
import { maxProjectorDataBytes } from '../../../api/projector-data.js';
import { Listeners } from '../../../net/index.js';
import { RunIdSchema } from '../../state/index.js';
import { CopiedBytesSchema, SignedBroadcastSchema } from './signed-broadcast.js';

/** Maximum number of tabs remembered in a room, including closed ones. Tabs that left are evicted first. */
export const maxTabs = 256;

/** Maximum number of closed pages that one record reports. */
export const maxClosedPages = 8;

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
  data: v.nullable(v.pipe(v.string(), v.maxLength(maxProjectorDataBytes.inflated))),
});

/** Maximum number of runs for which a record lists a lost disk. A node returns to an earlier run only after a conflict. */
export const maxRunsWithDiskLoss = 4;

/**
 * The record that a tab publishes about itself. Only that tab changes it, and `stamp` increases with every
 * change, across reloads.
 */
export const TabRecordSchema = v.object({
  id: NodeIdSchema,
  /** The Ed25519 public key from which the tab's id is derived. */
  publicKey: v.pipe(CopiedBytesSchema, v.length(32)),
  /** The host's statement of the tab's name, when it was admitted, and whether it only observes. */
  ticket: TicketSchema,
  stamp: CounterSchema,
  /** Identifies the page load that wrote the record. It is the stamp of that page's first record. */
  page: v.exactOptional(CounterSchema),
  /** The pages of other tabs that this tab has seen close. */
  closedPages: v.exactOptional(
    v.pipe(v.array(v.object({ id: NodeIdSchema, page: CounterSchema })), v.maxLength(maxClosedPages)),
  ),
  hidden: v.boolean(),
  left: v.boolean(),
  /** True while the tab waits for its group to replace its nodes, in order to leave. */
  isLeaving: v.exactOptional(v.boolean()),
  /** True if the tab's user has agreed to be a node of the program that another member has started. */
  joinsProgram: v.exactOptional(v.boolean()),
  nodeState: v.picklist(['idle', 'running', 'crashed']),
  /** The other tab that has crashed this tab's node. */
  crashedBy: v.exactOptional(NodeIdSchema),
  /**
   * How often the node has been restarted with an empty disk in each of its latest such runs. Other tabs keep the
   * record when this one closes, and this tab's own stored copy configures the node after a reload.
   */
  diskLosses: v.exactOptional(
    v.pipe(v.array(v.object({ run: RunIdSchema, count: CounterSchema })), v.maxLength(maxRunsWithDiskLoss)),
  ),
  /** Empty for a spare node that runs in its holder's tab. */
  browser: v.pipe(v.string(), v.maxLength(80)),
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

const SignedCopySchema = v.object({ signed: SignedBroadcastSchema, isVerified: v.boolean() });
/** The newest version of a record that its tab has signed. A newer, unsigned one may have arrived over a link. */
export type SignedCopy = v.InferOutput<typeof SignedCopySchema>;

export const StoredTabSchema = v.object({ ...TabRecordSchema.entries, copy: v.optional(SignedCopySchema) });
export type StoredTab = v.InferOutput<typeof StoredTabSchema>;

/** Stores the newest known record of each tab in the room. */
export class Roster {
  readonly #records = new Map<NodeId, TabRecord>();
  readonly #signed = new Map<NodeId, SignedCopy>();
  /** The result of `list`, or null if the records have changed since. */
  #sorted: readonly TabRecord[] | null = null;
  readonly #forgotten = new Listeners<[id: NodeId]>();
  readonly onForget = this.#forgotten.add;

  constructor(records: readonly StoredTab[] = []) {
    for (const { copy, ...record } of records) {
      this.set(record);
      this.setSigned(record.id, copy);
    }
  }

  get(id: NodeId): TabRecord | undefined {
    return this.#records.get(id);
  }

  /** Returns the links that a tab reports having. */
  linksOf(id: NodeId): readonly NodeId[] {
    return this.#records.get(id)?.links ?? [];
  }

  /**
   * Stores a record and returns whether there was space. A full roster first evicts tabs that left, then the one
   * absent the longest. Tabs for which `isLinked` is true are never evicted.
   */
  set(record: TabRecord, isLinked: (id: NodeId) => boolean = () => false): boolean {
    if (!this.#records.has(record.id) && this.#records.size >= maxTabs && !this.#forgetOne(isLinked))
      return false;
    this.#records.set(record.id, record);
    this.#sorted = null;
    return true;
  }

  /** Returns how often a node has been restarted with an empty disk in a run, according to its own record. */
  countDiskLosses(id: NodeId, run: string | undefined): number {
    return this.#records.get(id)?.diskLosses?.find((each) => each.run === run)?.count ?? 0;
  }

  getSigned(id: NodeId): SignedCopy | undefined {
    return this.#signed.get(id);
  }

  /** Stores or deletes the signed copy of a record. It is kept only as long as the record. */
  setSigned(id: NodeId, copy: SignedCopy | undefined): void {
    if (copy !== undefined && this.#records.has(id)) this.#signed.set(id, copy);
    else this.#signed.delete(id);
  }

  forget(id: NodeId): void {
    this.#sorted = null;
    this.#signed.delete(id);
    if (this.#records.delete(id)) this.#forgotten.emit(id);
  }

  /** Returns all records in the order of admission. */
  list(): readonly TabRecord[] {
    this.#sorted ??= [...this.#records.values()].sort(
      (a, b) => a.ticket.admittedMs - b.ticket.admittedMs || compareIds(a.id, b.id),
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

/**
 * Returns a shortest route from one of this tab's neighbours to `node`, according to the links that tabs
 * report. It includes both ends, and passes through none of `avoided`. Returns null if there is none.
 */
export function findRoute(
  node: NodeId,
  linked: ReadonlySet<NodeId>,
  linksOf: (node: NodeId) => readonly NodeId[],
  avoided?: ReadonlySet<NodeId>,
): readonly NodeId[] | null {
  const nextHops = new Map<NodeId, NodeId | undefined>([[node, undefined]]);
  const routeFrom = (tab?: NodeId): NodeId[] =>
    tab === undefined ? [] : [tab, ...routeFrom(nextHops.get(tab))];
  // A Map's iterator visits entries added during iteration, which makes this a breadth-first search.
  for (const tab of nextHops.keys()) {
    if (linked.has(tab)) return routeFrom(tab);
    for (const other of linksOf(tab))
      if (!nextHops.has(other) && !avoided?.has(other)) nextHops.set(other, tab);
  }
  return null;
}
