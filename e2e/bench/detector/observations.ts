import type { BenchTab } from './room.js';

/**
 * One node's observation of another, with its wall-clock time: a detector message, a closed link, or a change
 * between suspected and trusted.
 */
export type DetectorObservation = {
  readonly atMs: number;
  readonly what: 'received' | 'link-ended' | 'suspected' | 'trusted';
  readonly node: string;
};

/** Returns the observations of the tab's own node in the current run after `sinceMs`, oldest first. */
export function readObservations(tab: BenchTab, sinceMs: number): Promise<readonly DetectorObservation[]> {
  return tab.run((since: number): DetectorObservation[] => {
    const [self, { run }] = [window.quorate.nodeId(), window.quorate.status()];
    const notes: { readonly [code: string]: DetectorObservation['what'] } = {
      'node-suspected': 'suspected',
      'node-trusted': 'trusted',
    };
    return window.quorate.trace().flatMap((event): DetectorObservation[] => {
      const { wallMs: atMs } = event;
      if (event.node !== self || event.run !== run || atMs <= since) return [];
      switch (event.type) {
        case 'delivered':
          return event.instance === 'detector' ? [{ atMs, what: 'received', node: event.from }] : [];
        case 'peer':
          return event.instance === 'server' && !event.up
            ? [{ atMs, what: 'link-ended', node: event.peer }]
            : [];
        case 'note': {
          const what = notes[event.code];
          return what === undefined ? [] : [{ atMs, what, node: String(event.data['node']) }];
        }
        default:
          return [];
      }
    });
  }, sinceMs);
}

/** Returns the first observation of the given kind about `node`, or null if there is none. */
export function findFirstObservation(
  seen: readonly DetectorObservation[],
  what: DetectorObservation['what'],
  node: string,
): DetectorObservation | null {
  return seen.find((one) => one.what === what && one.node === node) ?? null;
}
