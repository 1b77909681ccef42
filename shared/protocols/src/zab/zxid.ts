import * as v from 'valibot';
import { CounterSchema, type Epoch } from '../core/index.js';

/**
 * A ZAB transaction id: the epoch of the leader that proposed it, and a counter that starts at 1 in each
 * epoch.
 */
export type Zxid = { readonly epoch: Epoch; readonly counter: number };

/** The zxid that precedes the first transaction. */
export const initialZxid: Zxid = { epoch: 0, counter: 0 };

/** Compares two zxids by epoch and then by counter. The result is positive if `a` is later. */
export function compareZxids(a: Zxid, b: Zxid): number {
  return a.epoch === b.epoch ? a.counter - b.counter : a.epoch - b.epoch;
}

/** Returns the zxid that the leader of `epoch` assigns after `last`. */
export function nextZxid(last: Zxid, epoch: Epoch): Zxid {
  return { epoch, counter: last.epoch === epoch ? last.counter + 1 : 1 };
}

/** Formats a zxid as `(epoch, counter)`, such as `(3, 17)`. */
export function formatZxid({ epoch, counter }: Zxid): string {
  return `(${epoch}, ${counter})`;
}

export const zxidSchema = v.strictObject({ epoch: CounterSchema, counter: CounterSchema });
