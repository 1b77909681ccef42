import { formatNumber } from '../../ui/text/sentence.js';
import type { groupsText } from './text.js';

export const groups: typeof groupsText.value = {
  nextShortcut: '다음 그룹',
  label: '그룹',
  howMany: '클러스터 수',
  one: '클러스터 하나',
  of: (size) => `${size}개씩`,
  needs: (size) => `한 그룹을 만들려면 탭이 ${size}개 필요합니다.`,
  plan: (groups, rest) =>
    rest === 0
      ? `그룹 ${formatNumber(groups)}개, 남는 탭 없음`
      : `그룹 ${formatNumber(groups)}개, 관람 ${formatNumber(rest)}`,
  watch: '관람',
  byHand: '다른 그룹으로 옮기려면 탭 목록에서 그룹을 고르세요.',
  groupOf: (name) => `${name}의 그룹`,
  newGroup: '새 그룹',
  watches: '관람',
  stop: '종료',
  overview: '전체 보기',
  yours: '내 그룹',
  delivered: (n) => `전달 ${formatNumber(n)}`,
  faults: (n) => `장애 ${formatNumber(n)}`,
  offline: (n) => `오프라인 ${formatNumber(n)}`,
  pauseAll: '모두 일시정지',
  resumeAll: '모두 재개',
  watching: (n) => `탭 ${formatNumber(n)}개 관람`,
};
