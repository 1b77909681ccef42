/**
 * Returns a random payload of a link's maximum message size, because some networks pass small packets but
 * drop large ones.
 */
export function createProbePayload(): Uint8Array<ArrayBuffer> {
  return crypto.getRandomValues(new Uint8Array(16 * 1024));
}

export function isEchoOfPayload(sent: Uint8Array, back: unknown): boolean {
  return (
    back instanceof Uint8Array && back.length === sent.length && back.every((byte, at) => byte === sent[at])
  );
}
