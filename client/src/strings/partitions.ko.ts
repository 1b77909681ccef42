import { formatNumber } from '../ui/text/sentence.js';
import type { partitionsEn } from './partitions.en.js';

/** Korean labels for the network partitions in the cluster view. */
export const partitionsKo: typeof partitionsEn = {
  count: (up, of) => `${formatNumber(of)}개 중 ${formatNumber(up)}개`,
  hasQuorum: '정족수 충족',
  noQuorum: '정족수 미달',
  own: (up, of, hasQuorum) =>
    `네트워크 파티션: 이쪽은 노드 ${of}개 중 ${up}개${hasQuorum ? '로 정족수가 됩니다' : '로 정족수 미달입니다'}.`,
  clients: (count) => `+ 클라이언트 ${formatNumber(count)}개`,
  noQuorumWhy: (needed, largest) =>
    `정족수(quorum)는 ${formatNumber(needed)}개인데, 가장 큰 파티션에도 동작 중인 노드가 ${formatNumber(largest)}개뿐입니다.`,
};
