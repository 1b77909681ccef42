import type { NodeId, QuotaOverrun } from '@quorate/protocols/core';
import type { QuotaReport } from '../../../api/types.js';
import { listSigners } from '../../state/index.js';
import type { RoomServices } from '../../transport/index.js';
import type { RemoteCommands } from '../remote-commands/remote-commands.js';

/** A continuing overrun is reported again after this many real ms. */
const repeatMs = 30_000;
/** An overrun is forgotten after this many real ms, unless it is reported again. */
const retentionMs = 600_000;
/** Maximum number of overruns stored for each reporter, so that false reports cannot displace true ones. */
const maxOverrunsPerReporter = 16;

type Entry = QuotaOverrun & {
  readonly reporter: NodeId;
  readonly atMs: number;
  /** The teachers that have received this tab's report, or to whom it is being sent. */
  readonly sentTo: Set<NodeId>;
};

type Dependencies = RoomServices & { readonly commands: RemoteCommands };

/** Sends the overruns that this tab observes to the host and co-hosts, whose tabs collect them. */
export class QuotaReports {
  readonly #context: Dependencies;
  readonly #entries = new Map<string, Entry>();

  constructor(context: Dependencies) {
    this.#context = context;
  }

  /** Records an overrun that `from` has observed. The link or tunnel has authenticated the reporter. */
  add(from: NodeId, overrun: QuotaOverrun): void {
    const { self, scheduler, changed, quotas } = this.#context;
    const reporter = from === self ? self : quotas.getMember(from);
    const [member, { quota }] = [quotas.getMember(overrun.member), overrun];
    // Only a first-hand observation and a member's report about itself are beyond doubt.
    const isCertain = overrun.isCertain && (reporter === self || reporter === member);
    const key = `${reporter} ${member} ${quota} ${isCertain}`;
    const [known, atMs] = [this.#entries.get(key), scheduler.now()];
    if (known !== undefined && atMs - known.atMs < repeatMs) return;
    const teachers = this.#teachers;
    if (teachers.includes(member) || (reporter !== self && !teachers.includes(self))) return;
    const count = [...this.#entries.values()].filter((entry) => entry.reporter === reporter).length;
    if (known === undefined && count >= maxOverrunsPerReporter) return;
    this.#entries.set(key, { member, quota, isCertain, reporter, atMs, sentTo: new Set() });
    this.refresh();
    changed.emit();
  }

  /** Forgets obsolete overruns, and reports the others to the teachers that lack them. Call it periodically. */
  refresh(): void {
    const { self, reachability, commands, changed } = this.#context;
    for (const [key, entry] of this.#entries) {
      const { member, quota, isCertain, reporter, sentTo } = entry;
      if (!this.#isCurrent(entry)) {
        this.#entries.delete(key);
        changed.emit();
      } else if (reporter === self)
        for (const teacher of this.#teachers) {
          if (teacher === self || sentTo.has(teacher) || !reachability.isPresent(teacher)) continue;
          sentTo.add(teacher);
          commands.send(teacher, { type: 'overrun', overrun: { member, quota, isCertain } }, (error) => {
            if (error !== null) sentTo.delete(teacher);
          });
        }
    }
  }

  /** Returns one report for each member and quota, the most credible first. Empty in a student's tab. */
  list(): readonly QuotaReport[] {
    if (!this.#teachers.includes(this.#context.self)) return [];
    const reports = new Map<string, QuotaReport>();
    for (const entry of this.#entries.values()) {
      if (!this.#isCurrent(entry)) continue;
      const { member, quota, isCertain, reporter } = entry;
      const known = reports.get(member + quota);
      const reporters = [...new Set(known?.reporters).add(reporter)];
      reports.set(member + quota, {
        member,
        quota,
        isCertain: isCertain || known?.isCertain === true,
        reporters,
      });
    }
    return [...reports.values()].sort(
      (a, b) => Number(b.isCertain) - Number(a.isCertain) || b.reporters.length - a.reporters.length,
    );
  }

  #isCurrent({ member, reporter, atMs }: Entry): boolean {
    const { document, scheduler } = this.#context;
    return (
      scheduler.now() - atMs < retentionMs && !document.isRemoved(member) && !document.isRemoved(reporter)
    );
  }

  get #teachers(): readonly NodeId[] {
    return listSigners(this.#context.document.version);
  }
}
