import * as v from 'valibot';
import { decodeValue, encodeValue, WireError } from '../../wire/index.js';

/** Rises with every change of what an image holds, the states of Processes among it. */
const version = 2;
/** A store and its last snapshot may take so much, and a log so many entries. */
const limits = { stringBytesMax: 1024 * 1024, binaryBytesMax: 64 * 1024 * 1024, itemsMax: 1_000_000 };

/** Bytes that are no image that this version can go on from. The message says what is wrong with them. */
export class ImageError extends Error {
  override readonly name = 'ImageError';
}

export function encodeImage(image: unknown): Uint8Array {
  return encodeValue([version, image]);
}

/** Reads what `encodeImage` wrote, from wherever it comes. Throws `ImageError`. */
export function decodeImage<Image>(bytes: Uint8Array, schema: v.GenericSchema<unknown, Image>): Image {
  const [written, image] = fieldsOf(bytes);
  if (written !== version)
    throw new ImageError(
      `this is an image of version ${written}, and this page reads ${version}: open it with the page that made it`,
    );
  const parsed = v.safeParse(schema, image, { abortEarly: true });
  if (parsed.success) return parsed.output;
  const [issue] = parsed.issues;
  throw new ImageError(`the image is damaged: ${v.getDotPath(issue) ?? 'all of it'}: ${issue.message}`);
}

function fieldsOf(bytes: Uint8Array): readonly unknown[] {
  try {
    const fields = decodeValue(bytes, limits);
    if (Array.isArray(fields) && typeof fields[0] === 'number') return fields;
  } catch (error) {
    if (!(error instanceof WireError)) throw error;
    throw new ImageError(`no image: ${error.message}`, { cause: error });
  }
  throw new ImageError('no image: give the bytes that were saved as one');
}
