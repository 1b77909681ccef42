/* Reads ZIP archives (PKWARE's APPNOTE, §4.3). fflate's reader keeps inflating beyond a file's declared size. */
import { inflateRawSync } from 'node:zlib';

export type ArchivedFile = {
  readonly name: Buffer;
  /** The larger of the compressed and the original size. `read` processes no more than this. */
  readonly size: number;
  /** Returns the content. Throws if it does not have the declared size. */
  read(): Buffer;
};

const signatures = { end: 'PK\x05\x06', zip64Locator: 0x07064b50, header: 0x02014b50 };
const methods = { stored: 0, deflated: 8 };

/** Lists the files in an archive's central directory. Throws if the archive is damaged. */
export function* listArchivedFiles(bytes: Buffer): Generator<ArchivedFile> {
  let { count, offset } = findDirectory(bytes);
  for (; count > 0; count--) {
    const header = bytes.subarray(offset);
    if (header.readUInt32LE(0) !== signatures.header) throw new Error('invalid zip data');
    const nameEnd = 46 + header.readUInt16LE(28);
    const extraEnd = nameEnd + header.readUInt16LE(30);
    const readField = createFieldReader(header, header.subarray(nameEnd, extraEnd));
    const [originalSize, compressedSize, local] = [readField(24), readField(20), readField(42)];
    offset += extraEnd + header.readUInt16LE(32);
    yield {
      name: header.subarray(46, nameEnd),
      size: Math.max(originalSize, compressedSize),
      read() {
        const start = local + 30 + bytes.readUInt16LE(local + 26) + bytes.readUInt16LE(local + 28);
        return extract(bytes.subarray(start, start + compressedSize), header.readUInt16LE(10), originalSize);
      },
    };
  }
}

function findDirectory(bytes: Buffer): { count: number; offset: number } {
  const end = bytes.lastIndexOf(signatures.end);
  if (end < 0) throw new Error('invalid zip data');
  if (end < 20 || bytes.readUInt32LE(end - 20) !== signatures.zip64Locator)
    return { count: bytes.readUInt16LE(end + 10), offset: bytes.readUInt32LE(end + 16) };
  const record = readUint64(bytes, end - 12);
  return { count: readUint64(bytes, record + 32), offset: readUint64(bytes, record + 48) };
}

/** Returns a reader of 32-bit fields. A field with all bits set stands for the next value of the ZIP64 extra field. */
function createFieldReader(header: Buffer, extra: Buffer): (offset: number) => number {
  let index = 0;
  return (offset) => {
    const value = header.readUInt32LE(offset);
    if (value !== 0xffffffff) return value;
    let start = 0;
    while (extra.readUInt16LE(start) !== 1) start += 4 + extra.readUInt16LE(start + 2);
    return readUint64(extra, start + 4 + 8 * index++);
  };
}

function extract(data: Buffer, method: number, size: number): Buffer {
  if (!Object.values(methods).includes(method)) throw new Error(`unknown compression method ${method}`);
  const isStored = method === methods.stored || data.length === 0;
  const content = isStored ? data : inflateRawSync(data, { maxOutputLength: Math.max(1, size) });
  if (content.length !== size) throw new Error('a file in the archive does not have its declared size');
  return content;
}

function readUint64(bytes: Buffer, offset: number): number {
  return Number(bytes.readBigUInt64LE(offset));
}
