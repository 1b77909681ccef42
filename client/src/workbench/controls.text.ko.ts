import { formatNumber } from '../ui/text/sentence.js';
import type { runControlsText } from './controls.text.js';

export const runControls: typeof runControlsText.value = {
  projector: '프로젝터',
  projectorTitle:
    '헤드라인과 설문, 방 코드만 크게 보여 주는 프로젝터 화면을 엽니다. 여기서 w를 눌러도 됩니다',
  voters: (n) => `투표 노드 ${n}개`,
  realTime: '실시간',
  slower: (times) => `${formatNumber(times)}배 느리게`,
  speed: '속도',
  paused: '일시정지',
  leaveTitle: '방에서 완전히 나갑니다. 탭만 닫으면 노드가 다운된 것으로 처리됩니다.',
  clearFaults: '모두 복구',
  clearFaultsTitle: '네트워크를 복구하고, 모든 장애를 해제하고, 다운된 노드를 재시작한 뒤 재개합니다',
  offlineHint: (names) => `오프라인: ${names}. 휴대폰 잠금을 풀거나, 링크나 같은 이름으로 탭을 다시 여세요.`,
};
