import { computeShortDigest } from '../core/index.js';
import type { PaxosValue } from './messages.js';

/** Returns a string that identifies a value by its submitter and the digest of its payload. */
export function computeValueId({ by, payload }: PaxosValue): string {
  return `${by}/${computeShortDigest(payload)}`;
}
