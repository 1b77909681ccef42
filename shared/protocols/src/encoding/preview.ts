import { bytesToHex } from '@noble/hashes/utils.js';
import { truncateText } from '../core/index.js';
import { decodeValue } from './value.js';
import { WireError } from './wire-error.js';

/** Renders a user's payload, normally one encoded value, as text of at most `maxLength` characters. */
export function formatPayloadPreview(payload: Uint8Array, maxLength: number): string {
  const value = decodePayloadForDisplay(payload, maxLength);
  return truncateText(
    (typeof value === 'string' ? value : JSON.stringify(value, summariseBinary)) ?? '',
    maxLength,
  );
}

/**
 * JSON replacer that shows binary data as its length, such as "9 bytes". Serialising the bytes themselves
 * would make the text far too long.
 */
function summariseBinary(_key: string, field: unknown): unknown {
  return field instanceof Uint8Array ? `${field.length} bytes` : field;
}

/**
 * Decodes a payload. If it is not a valid value, which only a Byzantine node sends, returns its first
 * `maxDigits` hex digits.
 */
export function decodePayloadForDisplay(payload: Uint8Array, maxDigits: number): unknown {
  try {
    return decodeValue(payload);
  } catch (error) {
    if (error instanceof WireError) return bytesToHex(payload.subarray(0, maxDigits / 2));
    throw error;
  }
}
