import { createBrowserMeshDependencies, createMesh } from '../../../client/src/net/index.js';
import { createFakeIdentityProvider } from '../../../client/testing/net/virtual-identity.js';
import { createBroadcastSignaling } from '../broadcast-signaling.js';
import type {
  MessageFromEchoWorker,
  MessageToEchoWorker,
  RoundTripJob,
  RoundTripJobResult,
} from './protocol.js';

/*
 * Benchmark page for the baseline, opened as `/?id=NODE`. It uses Quorate's mesh and a worker that only
 * responds to frames. Pages in one browser context signal over a BroadcastChannel.
 */

const self = new URLSearchParams(location.search).get('id') ?? '';
const signal = createBroadcastSignaling(self, 'quorum-signals');
const mesh = createMesh({
  signal,
  identity: createFakeIdentityProvider(self, queueMicrotask),
  ...createBrowserMeshDependencies(() => []),
});
const worker = new Worker(new URL('./echo-worker.ts', import.meta.url), { type: 'module' });
let finished: {
  readonly resolve: (result: RoundTripJobResult) => void;
  readonly reject: (error: Error) => void;
} | null = null;

worker.onmessage = ({ data }: MessageEvent<MessageFromEchoWorker>) => {
  if (data.type === 'frames') for (const { to, frame } of data.frames) mesh.send(to, 'protocol', frame);
  else if (data.type === 'done') finished?.resolve(data.result);
  else finished?.reject(new Error(data.why));
};

mesh.on({
  onFrame: (peer, lane, frame) => {
    if (lane === 'protocol')
      worker.postMessage({ type: 'frame', from: peer, frame } satisfies MessageToEchoWorker, [frame.buffer]);
  },
});

function runInWorker(message: MessageToEchoWorker): Promise<RoundTripJobResult> {
  return new Promise((resolve, reject) => {
    finished = { resolve, reject };
    worker.postMessage(message);
  });
}

const harness = {
  connect: (peers: readonly string[]): void => {
    for (const peer of peers) mesh.want(peer, 'bench');
  },
  linksUp: (): number => [...mesh.links().values()].filter(({ state }) => state === 'direct').length,
  /** Measures round trips between this tab's worker and its peers' workers, as specified by `job`. */
  rounds: (job: RoundTripJob): Promise<RoundTripJobResult> => runInWorker({ type: 'job', job }),
  /**
   * Makes the worker act as one of the four replicas in the benchmark of PBFT's message pattern, for a single
   * `prePrepare` job.
   */
  becomeReplica: (frameBytes: number): void =>
    worker.postMessage({
      type: 'replica',
      peers: [...mesh.links().keys()],
      frameBytes,
    } satisfies MessageToEchoWorker),
  /** Opens the worker's file, then appends and flushes `count` records of `bytes` each. */
  flushes: (count: number, bytes: number): Promise<RoundTripJobResult> =>
    runInWorker({ type: 'flushes', count, bytes }),
};

export type QuorumLatencyHarness = typeof harness;

Object.assign(globalThis, { harness });
