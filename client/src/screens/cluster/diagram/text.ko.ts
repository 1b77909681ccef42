import { formatNumber } from '../../../ui/text/sentence.js';
import type { diagramText, partitionsText } from './text.js';

export const diagram: typeof diagramText.value = {
  title: '클러스터',
  perSecond: (n) => `초당 메시지 ${formatNumber(n)}개`,
  summarised: '너무 많아 하나씩 그리지 않습니다',
  scenarios: '시나리오',
  links: '링크',
  client: '클라이언트',
  asTable: '표로 보는 클러스터',
  legend: {
    eager: '메시지 중계(eager)',
    lazy: 'ID만 알림(lazy)',
    firstCopy: '첫 사본을 받은 경로',
    passive: (name) => `${name}의 예비 이웃(passive view)`,
    lost: '유실',
    duplicated: '중복',
    timer: '타임아웃',
    votes: { yes: '받은 표', open: '기다리는 표' },
    byzantine: '비잔틴',
  },
  markers: {
    'vote-yes': '찬성표',
    'vote-no': '반대표',
    yes: '수락',
    no: '거절',
    entries: '데이터 메시지',
    empty: '제어 메시지',
    snapshot: '스냅샷',
    request: '클라이언트 메시지',
  },
  faults: {
    cut: '끊긴 링크',
    oneWay: '한 방향만 끊긴 링크',
    delay: '느린 링크',
    drop: '유실 링크',
    duplicate: '중복 전송 링크',
  },
  lost: {
    cut: '링크 끊김',
    drop: '유실',
    'no-link': '링크 없음',
    overflow: '큐가 가득 참',
    crashed: '수신 노드 다운',
    'stale-run': '이 실행에 없는 수신 노드',
    'no-instance': '수신 프로세스 없음',
    unauthorised: '보낼 권한 없음',
    invalid: '잘못된 메시지',
    forged: '위조됨',
  },
  waitingFirst: '노드의 첫 보고를 기다립니다.',
};

export const partitions: typeof partitionsText.value = {
  count: (up, of) => `${formatNumber(of)}개 중 ${formatNumber(up)}개`,
  hasQuorum: '정족수 충족',
  noQuorum: '정족수 미달',
  own: (up, of, hasQuorum) =>
    `네트워크 파티션: 이쪽은 노드 ${of}개 중 ${up}개${hasQuorum ? '로 정족수가 됩니다' : '로 정족수 미달입니다'}.`,
  clients: (count) => `+ 클라이언트 ${formatNumber(count)}개`,
  noQuorumWhy: (needed, largest) =>
    `정족수(quorum)는 ${formatNumber(needed)}개인데, 가장 큰 파티션에도 동작 중인 노드가 ${formatNumber(largest)}개뿐입니다.`,
};
