import type { Scheduler } from '../../src/net/index.js';
import type { DataChannelLike } from '../../src/node/worker/worker-channels.js';

/**
 * One end of a simulated WebRTC data channel. Messages that arrive before it is open are lost, as in
 * browsers.
 */
export class VirtualChannel extends EventTarget implements DataChannelLike {
  binaryType = '';
  bufferedAmountLowThreshold = 0;
  bufferedAmount = 0;
  readyState = 'connecting';
  other: VirtualChannel | null = null;
  sent = 0;

  constructor(readonly clock: Pick<Scheduler, 'after'>) {
    super();
  }

  open(): void {
    this.readyState = 'open';
    this.dispatchEvent(new Event('open'));
  }

  send(message: Uint8Array): void {
    const data = message.slice().buffer;
    this.sent += 1;
    this.clock.after(1, () => {
      if (this.other?.readyState === 'open')
        this.other.dispatchEvent(Object.assign(new Event('message'), { data }));
    });
  }

  close(): void {
    for (const end of [this, this.other]) {
      if (end === null || end.readyState === 'closed') continue;
      end.readyState = 'closed';
      end.dispatchEvent(new Event('close'));
    }
  }
}

/** Returns both ends of a channel that is not open yet. */
export function createChannelPair(
  clock: Pick<Scheduler, 'after'>,
): readonly [VirtualChannel, VirtualChannel] {
  const ends = [new VirtualChannel(clock), new VirtualChannel(clock)] as const;
  [ends[0].other, ends[1].other] = [ends[1], ends[0]];
  return ends;
}
