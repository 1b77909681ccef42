import { type NodeId, Throttle } from '@quorate/shared/core';
import type { GroupInfo, GroupReport } from '../../api/types.js';
import type { Listeners, Scheduler } from '../../net/index.js';
import type { ControlPlane } from '../control-plane/control-plane.js';
import type { ControlMessage } from '../control-plane/messages.js';
import type { GroupKey } from '../document/group-document.js';
import { listSigners } from '../document/permissions.js';
import type { RoomDocuments } from '../document/room-documents.js';
import type { RoomLinks } from '../links/room-links.js';
import type { RoomSaver } from '../room-saver.js';
import type { Reachability } from '../tabs/reachability.js';
import type { Roster } from '../tabs/roster.js';
import type { GroupSync } from './group-sync.js';

/** The interval at which a group's report is compared with the last one sent, in real ms. */
const checkEveryMs = 500;
/** The interval at which an unchanged report is confirmed, in real ms. */
const confirmEveryMs = 2_000;
/** A group is not reporting if nothing has arrived for this many real ms. It allows for a change of reporter. */
const reportTimeoutMs = 8_000;
const saveEveryMs = 2_000;

type ReportMessage = Extract<ControlMessage, { type: 'groupReport' }>;
type Received = {
  readonly key: GroupKey;
  readonly report: GroupReport;
  /** Who sent the report, and when it was last confirmed. Null if the group is not reporting. */
  source: { readonly from: NodeId; readonly atMs: number } | null;
};

export type GroupReportsDependencies = {
  readonly self: NodeId;
  readonly scheduler: Scheduler;
  readonly changed: Listeners<[]>;
  readonly document: RoomDocuments;
  readonly roster: Roster;
  readonly reachability: Reachability;
  readonly controlPlane: Pick<ControlPlane, 'send'>;
  readonly links: Pick<RoomLinks, 'setReporting'>;
  readonly saver: RoomSaver;
  readonly groupSync: Pick<GroupSync, 'reporter'>;
};

/**
 * Carries each group's state to the teacher's overview. One member links to the host and co-hosts and sends them
 * the group's report, and they pass it on to the projector pages.
 */
export class GroupReports {
  /** Returns the state of this tab's group. The API provides it, because it has the nodes' observed states. */
  buildReport: () => GroupReport | null = () => null;
  readonly #context: GroupReportsDependencies;
  readonly #received = new Map<number, Received>();
  /** The report, as JSON, that each teacher last received from this tab. */
  readonly #sent = new Map<NodeId, { readonly text: string; readonly atMs: number }>();
  readonly #saving: Throttle;
  #cancelTimer: (() => void) | null = null;

  constructor(context: GroupReportsDependencies) {
    this.#context = context;
    const { saver, scheduler } = context;
    for (const stored of saver.reports) this.#received.set(stored.key.number, { ...stored, source: null });
    this.#saving = new Throttle(
      () => saver.saveReports([...this.#received.values()].map(({ key, report }) => ({ key, report }))),
      () => saveEveryMs,
      scheduler,
    );
  }

  list(): readonly GroupInfo[] {
    const { self, document } = this.#context;
    return (document.version?.document.groupWork?.groups ?? []).map((group) => {
      const { report = null, source = null } = this.#received.get(group.number) ?? {};
      const shown = document.group?.key.number === group.number;
      return { ...group, own: group.members.includes(self), shown, report, isReporting: source !== null };
    });
  }

  /** Applies a new version of either document. */
  follow(): void {
    for (const [number, { key }] of this.#received) if (!this.#isCurrent(key)) this.#received.delete(number);
    if (this.#context.document.workingGroups !== null) this.#scheduleCheck();
  }

  stop(): void {
    this.#cancelTimer?.();
  }

  /** Handles a new link: a teacher needs this group's report again, and a projector page needs all reports. */
  greet(peer: NodeId): void {
    this.#sent.delete(peer);
    if (!this.#listProjectors().includes(peer)) return;
    for (const received of this.#received.values()) this.#forward(peer, received);
  }

  receive(from: NodeId, message: ReportMessage): void {
    this.#context.document.room.whenSettled(() => this.#receive(from, message));
  }

  #receive(from: NodeId, { key, content }: ReportMessage): void {
    const { document, scheduler, controlPlane, changed } = this.#context;
    if (!this.#isCurrent(key) || !(document.groupOf(from) === key.number || this.#teachers.includes(from)))
      return;
    const before = this.#received.get(key.number);
    if (content.kind === 'request') {
      this.#sent.delete(from);
      return;
    }
    const source = { from, atMs: scheduler.now() };
    if (content.kind === 'unchanged') {
      // The stored report may be another member's, from the moment in which two of them were reporting.
      if (before?.source?.from === from) before.source = source;
      else if (from === this.#context.self) this.#sent.delete(from);
      else controlPlane.send(from, { type: 'groupReport', key, content: { kind: 'request' } });
      return;
    }
    const received = { key, report: content.report, source: content.kind === 'current' ? source : null };
    this.#received.set(key.number, received);
    for (const projector of this.#listProjectors()) this.#forward(projector, received);
    this.#saving.request();
    changed.emit();
  }

  #forward(projector: NodeId, { key, report, source }: Received): void {
    const kind = source === null ? 'outdated' : 'current';
    this.#context.controlPlane.send(projector, { type: 'groupReport', key, content: { kind, report } });
  }

  #scheduleCheck(): void {
    this.#cancelTimer ??= this.#context.scheduler.after(checkEveryMs, () => {
      this.#cancelTimer = null;
      this.#expire();
      this.#report();
      this.follow();
    });
  }

  #expire(): void {
    const { self, scheduler, reachability, changed } = this.#context;
    for (const received of this.#received.values()) {
      const { source } = received;
      if (source === null) continue;
      // A projector page receives no confirmations, and relies on the teacher's tab while it has a link to it.
      if (!this.#teachers.includes(self) && reachability.peers.has(source.from))
        received.source = { ...source, atMs: scheduler.now() };
      else if (scheduler.now() - source.atMs > reportTimeoutMs) {
        received.source = null;
        for (const projector of this.#listProjectors()) this.#forward(projector, received);
        changed.emit();
      }
    }
  }

  #report(): void {
    const { self, document, groupSync, links, reachability, scheduler, controlPlane } = this.#context;
    const isReporter = groupSync.reporter === self;
    links.setReporting(isReporter);
    const report = isReporter ? this.buildReport() : null;
    if (report === null || document.group === null) return this.#sent.clear();
    const { key } = document.group;
    const text = JSON.stringify([key, report]);
    for (const teacher of this.#teachers.filter((node) => node === self || reachability.peers.has(node))) {
      const last = this.#sent.get(teacher);
      if (last?.text === text && scheduler.now() - last.atMs < confirmEveryMs) continue;
      this.#sent.set(teacher, { text, atMs: scheduler.now() });
      const content =
        last?.text === text ? ({ kind: 'unchanged' } as const) : ({ kind: 'current', report } as const);
      const message = { type: 'groupReport', key, content } as const;
      if (teacher === self) this.#receive(self, message);
      else if (controlPlane.send(teacher, message) === 'overflow') this.#sent.delete(teacher);
    }
  }

  #isCurrent({ assignment }: GroupKey): boolean {
    return assignment === this.#context.document.version?.document.groupWork?.assignment?.serial;
  }

  get #teachers(): readonly NodeId[] {
    const { version } = this.#context.document;
    return version === null ? [] : listSigners(version);
  }

  /** Returns the linked pages to which this tab passes reports on. */
  #listProjectors(): readonly NodeId[] {
    const { self, roster, reachability } = this.#context;
    if (!this.#teachers.includes(self)) return [];
    return [...reachability.peers].filter((peer) => roster.get(peer)?.watching === true);
  }
}
