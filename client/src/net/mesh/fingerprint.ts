/**
 * The SHA-256 fingerprints (32 bytes each) of the two certificates of a DTLS connection, as seen by the local
 * side.
 */
export type CertificateFingerprints = {
  readonly local: Uint8Array;
  readonly remote: Uint8Array;
};

const LINE = /^a=fingerprint:(.*)$/gim;
const VALUE = /^(\S+)[ \t]+([0-9a-f]{2}(?::[0-9a-f]{2})*)$/i;
/** The hash algorithm that all browsers use for certificate fingerprints. */
const HASH = 'sha-256';
const HASH_BYTES = 32;

/**
 * Returns the certificate fingerprint in an SDP description, or null if it has none or several different
 * ones.
 *
 * RFC 8122 allows several, but browsers write only one and differ in which they read. An attacker could add a
 * second so that the browser and this code check different values.
 */
export function parseFingerprint(sdp: string): Uint8Array<ArrayBuffer> | null {
  const values = new Set<string>();
  for (const [, line = ''] of sdp.matchAll(LINE)) {
    const [, hash, value] = VALUE.exec(line.trim()) ?? [];
    if (hash?.toLowerCase() !== HASH || value === undefined) return null;
    values.add(value.toLowerCase());
  }
  const [value] = values;
  if (value === undefined || values.size > 1) return null;
  const bytes = Uint8Array.from(value.split(':'), (byte) => Number.parseInt(byte, 16));
  return bytes.length === HASH_BYTES ? bytes : null;
}
