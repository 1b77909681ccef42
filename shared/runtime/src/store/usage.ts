import { storeLimits } from '@quorate/protocols/commands';
import { maxQuotaMembers, type NodeId } from '@quorate/protocols/core';

/** A number of key-value entries, and an upper bound on their size in a snapshot. */
export type Usage = { readonly entries: number; readonly bytes: number };

/** Why the store has no space for a write: the writer has used up its quota, or many clients have filled it. */
export type SpaceRefusal = 'quota-exceeded' | 'full';

/** The most that one client may store. */
export const clientQuota: Usage = { entries: 8_192, bytes: 2 * 1024 * 1024 };
/** The space that is reserved for each client. Anything above it comes from a pool that all clients share. */
export const clientReserve: Usage = { entries: 128, bytes: 32 * 1024 };

const capacity: Usage = { entries: storeLimits.maxEntries, bytes: storeLimits.maxBytes };
const noUsage: Usage = { entries: 0, bytes: 0 };
const units = ['entries', 'bytes'] as const;

/** Accounts for the space that each client uses. It is derived from the entries, so snapshots do not contain it. */
export class StoreUsage {
  readonly total = { ...noUsage };
  private readonly byClient = new Map<NodeId, { entries: number; bytes: number }>();

  add(client: NodeId, entries: number, bytes: number): void {
    const own = this.byClient.get(client) ?? { ...noUsage };
    own.entries += entries;
    own.bytes += bytes;
    this.total.entries += entries;
    this.total.bytes += bytes;
    if (own.entries === 0) this.byClient.delete(client);
    else this.byClient.set(client, own);
  }

  /**
   * Returns why a write does not fit, or null if it does. It makes the store grow by `growth` and the client's usage
   * by `charge`. An exempt write is limited only by the store's capacity.
   */
  check(client: NodeId, charge: Usage, growth: Usage, isExempt: boolean): SpaceRefusal | null {
    const own = this.byClient.get(client) ?? noUsage;
    for (const unit of units) {
      const used = isExempt ? 0 : own[unit] + charge[unit];
      if (charge[unit] > 0 && used > clientQuota[unit]) return 'quota-exceeded';
      const reserved = used > clientReserve[unit] ? maxQuotaMembers * clientReserve[unit] : 0;
      if (growth[unit] > 0 && this.total[unit] + growth[unit] > capacity[unit] - reserved) return 'full';
    }
    return null;
  }
}
