/**
 * The header at the start of a write-ahead log file. The log alternates between two files, and the current
 * one is the file whose header is valid and has the higher generation number.
 */
export type WalHeader = {
  readonly generation: number;
  /** A random value, new for each file, that seeds every checksum in it. */
  readonly salt: number;
  /** The id of the node that owns this disk. */
  readonly owner: string;
};

/*
 * Header layout: magic:u32 version:u32 generation:f64 salt:u32 ownerLength:u8 owner[39, padded] checksum:u32
 */
export const walHeaderBytes = 64;
const magic = 0x4c41_5751;
const version = 2;
const ownerOffset = 21;
const checksumOffset = walHeaderBytes - 4;
const maxOwnerBytes = checksumOffset - ownerOffset;

export function encodeWalHeader({ generation, salt, owner }: WalHeader): Uint8Array<ArrayBuffer> {
  const name = new TextEncoder().encode(owner);
  if (name.length > maxOwnerBytes)
    throw new RangeError(`a disk's owner id must be at most ${maxOwnerBytes} bytes`);
  const bytes = new Uint8Array(walHeaderBytes);
  const view = new DataView(bytes.buffer);
  view.setUint32(0, magic, true);
  view.setUint32(4, version, true);
  view.setFloat64(8, generation, true);
  view.setUint32(16, salt, true);
  view.setUint8(ownerOffset - 1, name.length);
  bytes.set(name, ownerOffset);
  view.setUint32(checksumOffset, crc32c(bytes.subarray(0, checksumOffset)), true);
  return bytes;
}

/** Parses a log file header. Returns null unless the bytes are a complete, valid header of this version. */
export function readWalHeader(bytes: Uint8Array): WalHeader | null {
  if (bytes.length < walHeaderBytes) return null;
  const view = new DataView(bytes.buffer, bytes.byteOffset, walHeaderBytes);
  if (view.getUint32(0, true) !== magic || view.getUint32(4, true) !== version) return null;
  if (view.getUint32(checksumOffset, true) !== crc32c(bytes.subarray(0, checksumOffset))) return null;
  const owner = bytes.subarray(
    ownerOffset,
    ownerOffset + Math.min(view.getUint8(ownerOffset - 1), maxOwnerBytes),
  );
  return {
    generation: view.getFloat64(8, true),
    salt: view.getUint32(16, true),
    owner: new TextDecoder().decode(owner),
  };
}

/**
 * The lookup table for reflected CRC-32C (Castagnoli), the checksum used by iSCSI, ext4 and most write-ahead
 * logs.
 */
const table = Uint32Array.from({ length: 256 }, (_, byte) => {
  let value = byte;
  for (let bit = 0; bit < 8; bit += 1) value = value & 1 ? (value >>> 1) ^ 0x82f63b78 : value >>> 1;
  return value;
});

/** Returns the CRC-32C of `bytes`. To continue a checksum, pass that of the preceding bytes as `seed`. */
export function crc32c(bytes: Uint8Array, seed = 0): number {
  let crc = ~seed;
  for (let at = 0; at < bytes.length; at += 1) {
    crc = (crc >>> 8) ^ (table[(crc ^ (bytes[at] ?? 0)) & 0xff] ?? 0);
  }
  return ~crc >>> 0;
}
