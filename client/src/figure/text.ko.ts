import type { figureText } from './text.js';

export const figure: typeof figureText.value = {
  failed: '노드가 보고한 내용으로는 그림을 그릴 수 없습니다.',
  client: '클라이언트',
  crashed: '다운',
  byzantine: '비잔틴',
  healed: '파티션 복구됨',
  partition: '파티션',
  count: (count, total) => `${total}표 중 ${count}표`,
  index: '인덱스',
  knownCommitted: '채운 칸: 커밋 확인됨',
  wasKnownCommitted: '채운 칸: 커밋 확인한 적 있음',
  skipped: '건너뜀',
  omitted: '⋯ 이전 이벤트 생략 ⋯',
  now: '현재',
  tree: {
    round: '라운드',
    first: (count) => `첫 사본 ${count}개`,
    duplicate: (count) => `중복 ${count}개`,
    waiting: (count) => `아직 못 받은 노드 ${count}개`,
    missed: (count) => `누락된 노드 ${count}개`,
    repaired: (count, total) => `${total}개 중 ${count}개 복구`,
  },
  internalEntries: { 'no-op': 'no-op', session: '세션', configuration: '구성' },
  late: (label) => `${label} (늦게 도착)`,
  notSentYet: '(보내기 전)',
  fates: { held: '지연', lost: '유실', unsent: '보내지 못함' },
};
