import type { AnyProtocol } from '../../core/index.js';
import type { Host } from '../host.js';
import { createRun } from '../run.js';
import type { RunSpec } from '../run-spec.js';
import { decodeImage, encodeImage, ImageError } from './image-bytes.js';
import type { HostImage, RunImage } from './images.js';
import { HostImageSchema } from './schema.js';

/**
 * Serialises a runtime's complete state. Returns null unless the runtime is paused and idle, so pause it
 * first and retry shortly if necessary.
 */
export function imageOf(host: Host): Uint8Array | null {
  const { context, runs, peersUp, hasNews } = host.parts;
  const { self, life, clock, recorder } = context;
  if (!clock.paused || hasNews) return null;
  const images: RunImage[] = [];
  for (const run of runs.values()) {
    const image = run.image();
    if (image === null) return null;
    images.push(image);
  }
  const image: HostImage = {
    self,
    life,
    clock: clock.image(),
    numbers: recorder.numbers,
    tallies: [...recorder.tallies],
    peersUp: [...peersUp],
    runs: images,
  };
  return encodeImage(image);
}

/**
 * Decodes and validates untrusted output of `takeCheckpoint`. Throws a `CheckpointError` if it is invalid.
 */
export function readImage(bytes: Uint8Array): HostImage {
  return decodeImage(bytes, HostImageSchema);
}

/**
 * Restores a checkpoint into a new runtime, which stays paused. The runtime must have the checkpoint's `self`
 * and `incarnation`, and a disk with the original's contents. A Byzantine node is restored as a correct one.
 * Results of pending requests are discarded unless callers use `Run#reattachRequest`. Throws a
 * `CheckpointError` on failure.
 */
export function restoreHost(
  host: Host,
  image: HostImage,
  protocolOf: (name: string) => AnyProtocol | null,
): void {
  try {
    restore(host, image, (run) => specOf(run, protocolOf(run.protocol)));
  } catch (cause) {
    host.close();
    const why = cause instanceof Error ? cause.message : String(cause);
    throw new ImageError(`cannot restore this checkpoint: ${why}`, { cause });
  }
}

function restore({ parts }: Host, image: HostImage, specOf: (run: RunImage) => RunSpec): void {
  const { context, runs, peersUp } = parts;
  const { clock, recorder } = context;
  clock.restore(image.clock);
  Object.assign(recorder.numbers, image.numbers);
  for (const [run, tally] of image.tallies) recorder.tallies.set(run, tally);
  for (const peer of image.peersUp) peersUp.add(peer);
  for (const one of image.runs) {
    const run = createRun(specOf(one), context);
    runs.set(one.run, run);
    run.restore(one);
  }
}

function specOf(image: RunImage, protocol: AnyProtocol | null): RunSpec {
  const { run, voters, options } = image;
  if (protocol === null) throw new ImageError(`unknown protocol ${image.protocol}`);
  const instances = image.instances.map(([name]) => name);
  return { run, protocol, voters, options: protocol.parseOptions(options), instances };
}
