import { encodeEnvelope } from '@quorate/protocols/commands';
import { nextInt, pickRandom, type RandomState, seedRandom } from '@quorate/protocols/core';
import { WireError } from '@quorate/protocols/encoding';
import { findProtocol } from '@quorate/runtime/registry';
import { encodeOperation } from '@quorate/runtime/store';
import { decodeFrame, encodeFrame, type Frame } from '@quorate/runtime/wire';
import { generateMalformedBytes, mutateBytes, randomBytes } from '@quorate/simulator/fuzz';
import { type HostileTab, readSentFrames } from '../support/hostile.js';
import type { Tab } from '../support/tabs.js';

const framesPerBatch = 400;
/**
 * One in this many garbage frames is a client request. Requests are kept rare because each may end up in the
 * replicated log.
 */
const requestEvery = 8;

/**
 * Floods all other tabs with garbage frames from the hostile tab `eve`. Meanwhile it calls `use` repeatedly to
 * exercise the cluster. It stops after at least `flood.frames` frames and `flood.uses` calls.
 * The tabs in `correct` must be in the same run and have `recordDataChannels` installed.
 */
export async function floodWithGarbage(
  eve: HostileTab,
  correct: readonly Tab[],
  protocol: string,
  flood: { readonly seed: number; readonly frames: number; readonly uses: number },
  use: (count: number) => Promise<void>,
): Promise<void> {
  const clients = await Promise.all([eve.tab, ...correct].map((tab) => tab.id()));
  const garbage = new GarbageGenerator(protocol, clients, flood.seed);
  // Capture Eve's valid frames first, because the garbage is recorded on the same channels.
  const own = await readSentFrames(eve.page);
  let [written, used] = [0, 0];
  const isOver = () => written >= flood.frames && used >= flood.uses;
  const write = async () => {
    while (!isOver()) {
      const samples = (await Promise.all(correct.map(({ page }) => readSentFrames(page)))).flat();
      const frames = garbage.batch(samples, own);
      await eve.send('protocol', ...frames);
      written += frames.length;
    }
  };
  const runWorkload = async () => {
    for (; !isOver(); used += 1) await use(used);
  };
  await Promise.all([write(), runWorkload()]);
}

/**
 * Generates malicious frames for a run of the given protocol. The output is deterministic for the same
 * samples.
 */
class GarbageGenerator {
  readonly #protocol: string;
  readonly #clients: readonly string[];
  readonly #random: RandomState;

  constructor(protocol: string, clients: readonly string[], seed: number) {
    this.#protocol = protocol;
    this.#clients = clients;
    this.#random = seedRandom(seed, `garbage ${protocol}`);
  }

  /**
   * Generates a batch of garbage frames: random bytes, mutated frames and requests with invalid commands.
   * It mutates `samples`, captured from the cluster, and `own`, sent by the hostile tab. A mutation that is
   * still a valid message is kept only if the protocol tolerates Byzantine nodes.
   */
  batch(samples: readonly Uint8Array[], own: readonly Uint8Array[]): Uint8Array[] {
    const requests = own.flatMap(readRequests);
    const frames: Uint8Array[] = [];
    while (frames.length < framesPerBatch) {
      if (requests.length > 0 && frames.length % requestEvery === 0)
        frames.push(this.#request(pickRandom(this.#random, requests)));
      // There may be no samples, because Paxos nodes stop sending once a value is chosen.
      const bytes =
        samples.length === 0
          ? randomBytes(this.#random, 200)
          : generateMalformedBytes(this.#random, samples, 1);
      if (this.#protocol === 'pbft' || !this.#isMessage(bytes)) frames.push(bytes);
    }
    return frames;
  }

  #isMessage(bytes: Uint8Array): boolean {
    const frame = readFrame(bytes);
    if (frame?.kind !== 'message') return frame !== null;
    try {
      findProtocol(this.#protocol)?.parseMessage(frame.body, frame.to);
      return true;
    } catch {
      return false;
    }
  }

  #request({ frame, body }: RequestFrame): Uint8Array {
    const requests = body.requests.map((request) => ({ ...request, mode: 'write', body: this.#command() }));
    return encodeFrame({ ...frame, body: { ...body, requests } });
  }

  /**
   * Returns an invalid command made of random or mutated bytes. It is sometimes wrapped so that it appears to
   * come from a client's session.
   */
  #command(): Uint8Array {
    const random = this.#random;
    const valid = encodeOperation({ op: 'put', path: '/chat/1', value: { by: 'eve', text: 'x' } });
    const operation = pickRandom(random, [
      randomBytes(random, 60),
      mutateBytes(random, valid, valid),
      new TextEncoder().encode('/chat'),
    ]);
    const sequence = pickRandom(random, [1, 2, 2 ** 50]);
    const envelope = encodeEnvelope({
      client: pickRandom(random, this.#clients),
      session: nextInt(random, 1, 30),
      sequence,
      firstUnanswered: sequence,
      operation,
    });
    return pickRandom(random, [operation, envelope]);
  }
}

type RequestFrame = {
  readonly frame: Frame & { readonly kind: 'message' };
  readonly body: { readonly requests: readonly object[] };
};

/**
 * Decodes a frame, or returns null if it is invalid. The samples may include garbage from an earlier flood.
 */
function readFrame(bytes: Uint8Array): Frame | null {
  try {
    return decodeFrame(bytes);
  } catch (error) {
    if (error instanceof WireError) return null;
    throw error;
  }
}

/** Decodes a frame of client requests into a one-element list. Returns an empty list for any other frame. */
function readRequests(bytes: Uint8Array): RequestFrame[] {
  const frame = readFrame(bytes);
  if (frame?.kind !== 'message') return [];
  // The frame may be a mutated request, in which `requests` can have any type.
  const body = frame.body as { readonly type?: string; readonly requests?: unknown } | null;
  const requests = body?.type === 'clientRequests' && Array.isArray(body.requests) ? body.requests : [];
  return requests.length === 0 ? [] : [{ frame, body: { ...body, requests } }];
}
