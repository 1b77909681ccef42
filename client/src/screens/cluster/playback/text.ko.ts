import type { stepText } from './text.js';

export const step: typeof stepText.value = {
  title: '한 단계씩 실행',
  pauseWhen: '자동 정지 조건…',
  invariantViolated: '불변식이 위반될 때',
  stops: (what) => `자동 정지: ${what}`,
  stopped: (what) => `일시정지: ${what}`,
  reasons: {
    poll: '설문을 위해 일시정지했습니다',
    commands: '일시정지: 양쪽 파티션에서 명령을 보내세요',
  },
  choose: '아래에서 대기 중인 타이머나 메시지를 고르면 그 단계만 실행합니다.',
  deliver: (kind) => `이 ${kind} 지금 전달하기`,
  drop: (kind) => `이 ${kind} 유실시키기`,
  fire: (timer) => `${timer} 지금 발생시키기`,
};
