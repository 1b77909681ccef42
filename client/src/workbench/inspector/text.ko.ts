import { formatNumber } from '../../ui/text/sentence.js';
import type { faultsText, inspectorText, messageText } from './text.js';

export const inspector: typeof inspectorText.value = {
  title: '상세 정보',
  back: '뒤로',
  digest: '저장소 다이제스트',
  waiting: (name) => `${name}에서 대기 중`,
  nothingPending: '대기 중인 메시지나 타이머가 없습니다.',
  slowNetwork: (times) => `네트워크가 느려 타임아웃 ${times}배`,
  details: '전체 상태',
  count: (n) => `메시지 ${formatNumber(n)}개`,
  more: (n) => `외 ${formatNumber(n)}개`,
  carries: (n) => (n === 0 ? '하트비트' : `엔트리 ${formatNumber(n)}개`),
  left: (left, all) => `${all} 중 ${left} 남음`,
};

export const message: typeof messageText.value = {
  inspect: (kind) => `이 ${kind} 자세히 보기`,
  status: { inFlight: '전송 중', delivered: '전달됨', untracked: '전송 중이 아님' },
  fields: '필드',
  addedFields: '논문에 없는 최적화 필드',
  lost: {
    cut: '링크 끊김',
    drop: '유실',
    'no-link': '링크 없음',
    overflow: '큐가 가득 참',
    crashed: '수신 노드 다운',
    'stale-run': '수신 노드가 이 실행에 없음',
    'no-instance': '수신 프로세스 없음',
    unauthorised: '보낼 권한 없음',
    invalid: '잘못된 메시지',
    forged: '위조됨',
  },
  answers: { yes: '수락', no: '거절' },
  result: '결과',
  entries: '엔트리 수',
  thisMessage: '이 메시지',
  dueIn: (time) => `${time} 뒤에 도착합니다.`,
  laterMessages: (from, to) => `${from} → ${to} 링크의 이후 메시지`,
  delay: (by) => `모두 ${by} 지연`,
  duplicate: '모두 중복 전달',
  cut: '모두 유실',
};

export const faults: typeof faultsText.value = {
  clock: {
    crawl: '거의 멈춤',
    slow: '절반 속도',
    fast: '두 배 속도',
    ahead: '8초 앞으로',
    back: '8초 멈춤',
    of: (name) => `${name}의 시계`,
    isAhead: (by) => `${by} 앞당겨짐`,
    isBehind: (by) => `${by} 동안 멈춤`,
    rate: (rate) => (rate < 1 ? `${Math.round(1 / rate)}배 느림` : `${rate}배 빠름`),
  },
  crash: '다운시키기',
  restart: '재시작',
  restartWithEmptyDisk: '빈 디스크로 재시작',
  drop: (percent) => `메시지 ${percent}% 유실`,
  titles: { cut: '끊김', drop: '유실', delay: '지연', duplicate: '중복' },
  active: '적용 중인 장애',
  tabs: (n) => `탭 ${formatNumber(n)}개`,
  affected: (n) => (n === 0 ? '아직 적용된 메시지 없음' : `메시지 ${formatNumber(n)}개에 적용됨`),
  isCrashed: '다운된 노드입니다.',
  hasLeft: '방에서 나간 노드입니다.',
  tabClosed: '탭이 닫혔습니다. 탭을 다시 열면 재시작합니다.',
};
