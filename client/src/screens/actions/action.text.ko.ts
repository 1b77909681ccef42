import type { actionText } from './action.text.js';

export const action: typeof actionText.value = {
  bar: '동작',
  submit: { log: '보내기', decision: '제안', broadcast: '보내기', custom: '' },
  type: '직접 입력…',
  otherValues: '다른 값',
  request: '요청 보내기…',
  cutOwn: '내 링크 끊기',
  restore: '링크 복구',
  cut: '링크 모두 끊기',
  client: '내 노드는 클라이언트입니다. 투표 없이 명령만 보냅니다.',
  inspect: '자세히 보기',
  find: '프로젝터에서 찾기',
  via: (name) => `${name} 노드에서 보내기`,
  actAs: (name) => `${name} 노드를 내 노드로`,
  network: '네트워크',
  cutLink: '링크 하나 끊기',
  partitionWith: '같은 파티션에 둘 노드',
  partition: '파티션 만들기',
  needsOtherSide: '반대쪽에도 노드가 있어야 합니다.',
  clock: '시계와 타이머',
  link: '이후 메시지',
};
