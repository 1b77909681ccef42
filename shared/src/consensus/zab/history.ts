import { assert, type Epoch, type Index } from '../../core/index.js';
import { appendEntry, type Log, lastIndex, lastPosition, positionAt } from '../log/index.js';
import { compareZxids, type Zxid } from './zxid.js';

/** Describes how up to date a server is: its current epoch (f.a in the paper) and its last zxid. */
export type HistoryPosition = { readonly epoch: Epoch; readonly zxid: Zxid };

/**
 * Compares two histories by epoch and then by last zxid. The result is positive if `a` is more up to date.
 */
export function compareHistories(a: HistoryPosition, b: HistoryPosition): number {
  return a.epoch - b.epoch || compareZxids(a.zxid, b.zxid);
}

/** A ZAB transaction: a zxid and an encoded store command, which is opaque to ZAB. */
export type Transaction = { readonly zxid: Zxid; readonly command: Uint8Array };

/** A server's log of transactions. The disk and the store address them by index. */
export type History = Log<{ readonly zxid: Zxid }, Transaction>;

export function lastZxid(history: History): Zxid {
  return lastPosition(history).zxid;
}

/** Returns the zxid at `index`, or null if `index` is before the history's offset or beyond its end. */
export function zxidAt(history: History, index: Index): Zxid | null {
  return positionAt(history, index)?.zxid ?? null;
}

/** Upper bound on the bytes that a transaction adds to its command in a message. */
const fieldsBytes = 48;

export function append(history: History, transaction: Transaction): Index {
  assert(compareZxids(transaction.zxid, lastZxid(history)) > 0, 'zxids in a history are strictly increasing');
  const { zxid, command } = transaction;
  return appendEntry(history, transaction, zxid.epoch, fieldsBytes + command.length);
}

/**
 * Returns the index of the last transaction at or before `zxid`, or null if it has been compacted. A history
 * that ends with `zxid` matches this one up to that index, because each epoch has a single leader that
 * proposes in order.
 */
export function lastIndexUpToZxid(history: History, zxid: Zxid): Index | null {
  if (compareZxids(zxid, history.offsetPosition.zxid) < 0) return null;
  let low = history.offset;
  let high = lastIndex(history);
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    const found = zxidAt(history, middle);
    if (found !== null && compareZxids(found, zxid) <= 0) low = middle;
    else high = middle - 1;
  }
  return low;
}
