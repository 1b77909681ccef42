import type { AuthFailure } from '../../api/types.js';
import type { Mesh } from '../../net/index.js';
import { CountedLog } from '../rejections.js';

const maxEntries = 16;

/**
 * Starts logging peers that fail authentication and relayed packets that fail verification. Returns the log.
 */
export function logAuthFailures(
  mesh: Pick<Mesh, 'on'>,
  nowMs: () => number,
): CountedLog<Omit<AuthFailure, 'count'>> {
  const log = new CountedLog<Omit<AuthFailure, 'count'>>(
    maxEntries,
    (a, b) => a.node === b.node && a.problem === b.problem && a.via === b.via,
  );
  mesh.on({
    onAuthFailed: (node, problem, route) => {
      const via = route.by === 'tab' ? route.tab : null;
      const by = via === null ? 'the signaling server' : `the tab ${via}`;
      console.warn(`no link to ${node} (${problem}); its signals came through ${by}`);
      log.add({ node, problem, via, atMs: nowMs() });
    },
    // Do not log to the console, because the relay may tamper with every packet.
    onTampered: (node, problem) => log.add({ node, problem, via: null, atMs: nowMs() }),
  });
  return log;
}
