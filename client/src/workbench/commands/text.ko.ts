import type { chatText, commandText, submitText } from './text.js';

export const submit: typeof submitText.value = {
  hide: '이 단어 가리기',
  show: '다시 표시',
  hidden: '모든 화면에서 가린 단어',
};

export const chat: typeof chatText.value = {
  numbered: (count) => `메시지 ${count}개 보내기`,
  numberedHint:
    '번호를 붙인 메시지를 연달아 브로드캐스트합니다. 두 노드에서 동시에 눌러 전달 순서를 비교해 보세요.',
};

export const command: typeof commandText.value = {
  value: '값',
  valueOrCommand: '값 또는 명령',
  send: '보내기',
  helpLong:
    'put /class/a 42 · get /class/a · cas /class/a 42 43 · delete /class/a · list /class · sync: 다음 읽기에 이전 쓰기가 모두 반영됨 · 그 밖의 입력: 로그 순서대로 원자적 브로드캐스트',
  problems: {
    empty: '단어나 명령을 입력하세요. 예: put /class/a 42',
    path: '/class/a 같은 경로를 입력하세요.',
    value: 'put에는 값이 필요합니다: put /class/a 42',
    cas: 'cas에는 이전 값과 새 값이 필요합니다: cas /class/a 42 43',
    extra: '경로 뒤의 내용을 지우세요.',
    number: '자릿수가 너무 많아 그대로 저장할 수 없는 수입니다. 따옴표 안에 쓰세요: "123".',
  },
};
