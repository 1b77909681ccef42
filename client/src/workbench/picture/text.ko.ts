import type { pictureText } from './text.js';

export const picture: typeof pictureText.value = {
  nodes: '클러스터',
  logs: '로그',
  asTable: '표로 보는 클러스터',
  columns: ['노드', '상태', '로그'],
  uncommitted: (entry) => `${entry} (커밋 전)`,
  overwritten: (entry) => `${entry} (덮어씀)`,
  conflicting: (entry) => `${entry} (충돌)`,
  client: '클라이언트',
  spare: '예비 노드',
  heldBy: (name) => `${name}의 탭에서 실행`,
  ownTab: '별도 탭에서 실행',
  starting: '시작하는 중',
  linking: '노드들이 서로 연결하고 있습니다.',
  reconnecting: '다시 연결 중',
  forged: (label) => `위조된 ${label}\n(거부)`,
  faults: { cut: '링크 끊김', delay: '링크 지연', drop: '메시지 유실', duplicate: '메시지 중복' },
  link: (a, b, fault) => `${a}–${b} 링크${fault ? `, ${fault === 'cut' ? '끊김' : '지연'}` : ''}`,
  diverged: '저장소 다름',
  slowClock: '느린 시계',
  fastClock: '빠른 시계',
};
