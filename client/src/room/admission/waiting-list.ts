import { evictOldest, type NodeId } from '@quorate/protocols/core';
import { type Applicant, findAdmissionRefusal, signalingLimits } from '@quorate/runtime/wire';
import type { Scheduler } from '../../net/index.js';
import type { Admission } from './admission.js';

/** An applicant asks every second. One that has not asked for this many real ms has left. */
const expiryMs = 15_000;

/** The applicants that are waiting outside a locked room, as the host or a co-host sees them. */
export class WaitingList {
  readonly #admission: Admission;
  readonly #scheduler: Pick<Scheduler, 'now'>;
  readonly #entries = new Map<NodeId, Applicant & { readonly atMs: number }>();

  constructor(admission: Admission, scheduler: Pick<Scheduler, 'now'>) {
    this.#admission = admission;
    this.#scheduler = scheduler;
  }

  add(applicant: Applicant): void {
    // Expired entries must not displace the applicant who has waited longest.
    for (const [nodeId, { atMs }] of this.#entries)
      if (this.#scheduler.now() - atMs >= expiryMs) this.#entries.delete(nodeId);
    this.#entries.set(applicant.nodeId, { ...applicant, atMs: this.#scheduler.now() });
    evictOldest(this.#entries, signalingLimits.maxMembers);
  }

  /** Returns the applicants in order of arrival. */
  list(): Applicant[] {
    return [...this.#entries.values()].filter(
      ({ nodeId, atMs }) =>
        this.#scheduler.now() - atMs < expiryMs &&
        findAdmissionRefusal(this.#admission.policy, nodeId) === 'room-locked',
    );
  }
}
