import type { islandsEn } from './islands.en.js';
import { num } from './sentence.js';

/** Korean labels for the network partitions in the cluster view. */
export const islandsKo: typeof islandsEn = {
  count: (up, of) => `${num(of)}개 중 ${num(up)}개`,
  decides: '정족수 충족',
  waits: '정족수 미달',
  clients: (count) => `+ 클라이언트 ${num(count)}개`,
  stuck: (needed, largest) => `정족수(quorum)는 ${num(needed)}개인데, 가장 큰 파티션에도 동작 중인 노드가 ${num(largest)}개뿐입니다.`,
};
