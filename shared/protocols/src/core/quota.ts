import type { NodeId } from './ids.js';
import { KeyedTokenBuckets, type RateLimits } from './util/token-bucket.js';

/** Number of members for whom a shared resource reserves a minimum share. It is the size of the largest room. */
export const maxQuotaMembers = 256;

/** The shared resources of which each member has a quota. docs/quotas.md lists the limits. */
export const quotaKinds = ['store', 'requests', 'messages', 'trace', 'controls'] as const;
export type QuotaKind = (typeof quotaKinds)[number];

/** A tab's observation that a member has exceeded a quota. */
export type QuotaOverrun = {
  readonly member: NodeId;
  readonly quota: QuotaKind;
  /** False if a third member could have caused it, for example by forging a request or having its flood relayed. */
  readonly isCertain: boolean;
};

export type RateQuotaLimits = Pick<RateLimits, 'burst' | 'perSecond'> & Omit<QuotaOverrun, 'member'>;

/**
 * Limits the rate at which each member uses a resource, and reports the members that exceed it. A cost may be
 * charged after the work is done. The member is then refused until the debt has been repaid.
 */
export class RateQuota {
  private readonly limits: RateQuotaLimits;
  private readonly buckets: KeyedTokenBuckets;
  private readonly nowMs: () => number;
  private readonly report: (overrun: QuotaOverrun) => void;
  /** Returns the member who is charged for a node. */
  private readonly getMember: (node: NodeId) => NodeId;

  constructor(
    limits: RateQuotaLimits,
    nowMs: () => number,
    report: (overrun: QuotaOverrun) => void,
    getMember = (node: NodeId) => node,
  ) {
    this.getMember = getMember;
    this.limits = limits;
    this.buckets = new KeyedTokenBuckets(limits);
    this.nowMs = nowMs;
    this.report = report;
  }

  /** Charges `cost` and returns true, or reports the member and returns false if its quota is used up. */
  admit(node: NodeId, cost = 0): boolean {
    const member = this.getMember(node);
    if (this.buckets.available(member, this.nowMs()) <= 0) {
      this.report({ member, quota: this.limits.quota, isCertain: this.limits.isCertain });
      return false;
    }
    if (cost > 0) this.charge(node, cost);
    return true;
  }

  charge(node: NodeId, cost: number): void {
    this.buckets.charge(this.getMember(node), this.nowMs(), cost);
  }
}
