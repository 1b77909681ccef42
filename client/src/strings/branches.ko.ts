import type { branchesEn } from './branches.en.js';
import { josa } from './josa.js';

export const branchesKo: typeof branchesEn = {
  title: '지금까지의 갈래',
  goOn: '여기서부터 계속',
  goOnTitle: '이 순간에서 새 갈래가 시작됩니다. 지금 갈래는 그대로 남습니다.',
  undo: '되돌리기',
  without: '이것 없이…',
  withoutTitle: '내가 한 일 하나만 빼고 똑같이 다시',
  nothingDone: '아직 아무것도 하지 않았습니다.',
  first: '첫 갈래',
  another: '다른 갈래',
  leftOut: (what) => `없이: ${what}`,
  goBackFirst: '먼저 지난 순간으로 돌아가세요.',
  against: {
    same: (way) => `“${way}”에 비해 아직 달라진 것이 없습니다.`,
    first: (way) => `“${way}”에 비해 처음 달라진 곳.`,
    other: (here, there) => `여기: ${here}. 저기: ${there}.`,
    onlyHere: (here) => `여기: ${here}. 저기서는 그때까지 없었던 일입니다.`,
    beyond: (here) => `여기: ${here}. 저 갈래는 아직 여기까지 오지 않았습니다.`,
    onlyThere: (there) => `저기: ${there}. 여기서는 일어나지 않았습니다.`,
    otherRun: (way) => `“${way}”에서와는 다른 실행입니다.`,
    notPlayed: (way) => `비교하려면 “${way}” 쪽을 한 번 열어 보세요.`,
    decided: (word) => `“${word}” 확정됨`,
    said: (word) => `“${word}” 말함`,
    aWord: '말 하나 더',
  },
  message: {
    press: '메시지를 누를 수 있어요',
    between: (message, from, to) => `${josa(from, '이/가')} ${to}에게 보낸 ${message}`,
    lose: '잃어버리기',
    deliver: '지금 전달하기',
  },
  damaged:
    '주소가 잘렸거나 손상되어 처음부터 시작합니다. 주소 전체를 다시 복사하거나 다시 보내 달라고 하세요.',
  otherVersion: (version) =>
    `Quorate ${version} 버전에서 만든 링크입니다. 이 버전에서는 결과가 다를 수 있습니다.`,
  removed: {
    savedRun:
      '수업에서 저장한 실행이나 숙제가 담긴 링크입니다. 이 기능은 더 이상 지원하지 않습니다. 선생님께 실행 기록 파일을 받거나 아래 연습 문제를 풀어 보세요.',
    earlierRun:
      '이전 실행의 한 시점을 가리키는 링크입니다. 이 기능은 더 이상 지원하지 않아 마지막 실행을 표시합니다.',
  },
  see: '보기',
  onTheWay: '지금까지 일어난 일을 다시 돌리는 중이에요…',
  farEnough: '여기서 멈추기',
  tooLong:
    '한 시간이 지났습니다. 페이지를 새로 고치면 그 순간으로 돌아갑니다. 지금부터의 일은 남지 않습니다.',
  done: {
    crash: (name) => `${name} 꺼짐`,
    restart: (name) => `${name} 돌아옴`,
    message: '메시지',
    deliver: (message, from, to) => `${josa(from, '이/가')} ${to}에게 보낸 ${message} 먼저`,
    lose: (message, from, to) => `${josa(from, '이/가')} ${to}에게 보낸 ${message} 사라짐`,
    fire: (name) => `${name}의 타이머가 먼저`,
    lies: '노드 하나에 비잔틴 장애',
    leads: (name) => `${josa(name, '을/를')} 리더로`,
    starts: (protocol) => `${protocol} 시작`,
    calm: '모두 정상으로',
    noFault: '장애 하나 끝남',
    other: '다른 일',
  },
};
