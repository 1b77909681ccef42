import type { SignalingTransport } from '../../client/src/net/index.js';

type Signal = {
  readonly from: string;
  readonly to: string;
  readonly generation: number;
  readonly data: unknown;
};

/** Connects the pages of one browser context through a `BroadcastChannel`, in place of the signaling server. */
export function createBroadcastSignaling(self: string, channelName: string): SignalingTransport {
  const channel = new BroadcastChannel(channelName);
  return {
    self,
    send: (to, generation, data) =>
      channel.postMessage({ from: self, to, generation, data } satisfies Signal),
    onSignal: (handler) => {
      channel.addEventListener(
        'message',
        ({ data: { from, to, generation, data } }: MessageEvent<Signal>) => {
          if (to === self) handler(from, generation, data);
        },
      );
    },
  };
}
