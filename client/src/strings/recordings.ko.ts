import type { recordingsEn } from './recordings.en.js';

/** Runs that are over, and opened again; in Korean. */
export const recordingsKo: typeof recordingsEn = {
  title: '끝난 실행',
  about: '한눈에 보기에서 저장한 파일이나 시나리오를 여세요. 아무것도 이 컴퓨터를 떠나지 않습니다.',
  open: '저장된 실행 열기',
  choose: '파일 열기',
  drop: '이 페이지에 끌어다 놓아도 됩니다.',
  another: '다른 파일 열기',
  plays: '실행을 다시 재현하는 중…',
  broken: (rule) => `규칙이 깨졌습니다: ${rule}`,
  unexpected: '기대와 다르게 되었습니다',
  showBroken: '그 순간 보기',
  replayBroken: '어떻게 그렇게 됐는지 천천히',
  whole: '한 순간이 아니라 실행 전체에 대한 것입니다.',
  unreported: '모든 단계를 봐야만 알 수 있습니다. 노드들의 보고로는 모든 규칙이 지켜졌습니다.',
  toEnd: '끝으로',
  end: '끝',
  toLab: '실험실로',
  otherCode: (written, here) =>
    written === here
      ? '이 주소를 만든 코드가 이 페이지의 코드와 달라서 다른 실행이 되었습니다. 시뮬레이터를 다시 실행하고 새로 나온 주소를 여세요.'
      : `이 주소는 버전 ${written}에서 만들었습니다. 이 페이지는 버전 ${here}이고, 같은 시드도 다른 실행이 됩니다. 주소를 만든 버전에서 여세요.`,
  save: '이 실행 저장',
  saveRun: '다시 열 파일',
  saveRunTitle: '이 실행의 이름과 말이 담긴 파일입니다. 혼자 하는 실험실 페이지에서 열 수 있습니다.',
  saveLog: 'ShiViz용 로그',
  saveLogTitle: '벡터 시계가 붙은 로그입니다. ShiViz가 무엇이 먼저 일어났는지 그려 줍니다.',
  otherVersion: (written, here) =>
    `이 주소는 버전 ${written}에서 만들었습니다. 이 페이지는 버전 ${here}이라 시나리오가 다르게 진행될 수 있습니다. 주소를 만든 버전에서 여세요.`,
  noMessages: '메시지가 없습니다. 먼저 실험실을 느리게 하면 메시지도 남습니다.',
  cannotPlay: (why) =>
    `이 주소는 재현할 수 없습니다: ${why}. 시뮬레이터를 다시 실행하고 새로 나온 주소를 여세요.`,
  noScenario: (why) => `저장된 실행도, 재생할 수 있는 시나리오도 아닙니다: ${why}`,
  unreadable: (problem) => {
    switch (problem.is) {
      case 'too-large':
        return '파일이 너무 큽니다. 여기서 저장한 실행이 아닙니다. 다른 파일을 여세요.';
      case 'no-recording':
        return '첫 줄이 저장된 실행의 첫 줄이 아닙니다. 한눈에 보기에서 저장한 파일이나 시나리오를 여세요.';
      case 'web-page':
        return '실행 기록이 아니라 웹 페이지 파일입니다. 오프라인 파일이나 예전 버전의 숙제 파일은 브라우저에서 바로 여세요.';
      case 'newer':
        return `버전 ${problem.version}에서 저장한 파일이라 이 페이지가 다 이해하지 못합니다. 그 버전에서 여세요.`;
      case 'bad-line':
        return `${problem.line}번째 줄을 읽을 수 없습니다: ${problem.why}. 그 줄을 지우거나 실행을 다시 저장하세요.`;
    }
  },
  passedOver: (lines, version) =>
    `버전 ${version}에서 저장한 실행입니다. 이 페이지가 모르는 ${lines}줄은 뺐습니다. 모두 보려면 그 버전에서 여세요.`,
};
