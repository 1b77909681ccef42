import type { ownCommandSentences as english } from './own-command.text.js';
import { object, subject, topic } from './particles.js';

export const ownCommandSentences: typeof english.value = {
  'own-submitted': ({ value }) => `내가 ${object(`“${value}”`)} 보냈습니다.`,
  'own-committed': ({ value }, { terms }) => `내 명령 ${subject(`“${value}”`)} ${terms.committed}되었습니다.`,
  'on-its-way': '요청을 보내는 중입니다.',
  'slow-network': ({ count }) => `네트워크가 느려 타임아웃을 ${count}배로 늘렸습니다.`,
  'must-wait': ({ value }) => `내 명령 ${subject(`“${value}”`)} 대기 중입니다.`,
  'awaits-leader': ({ value }, { terms }) =>
    `${subject(`“${value}”`)} 새 ${object(terms.leader)} 기다립니다.`,
  'read-held': ({ node, count, needed }) =>
    `${topic(node)} 자신이 아직 리더임을 정족수가 확인해 줄 때까지 읽기를 보류합니다. 필요한 ${needed}개 중 ${count}개가 확인했습니다.`,
  'read-held-jointly': ({ node }) =>
    `${topic(node)} 자신이 아직 리더임을 이전 구성과 새 구성의 과반수가 모두 확인해 줄 때까지 읽기를 보류합니다.`,
  'no-result': ({ value }) => `“${value}”의 결과를 받지 못했습니다.`,
  failure: ({ failure }) => failure.message,
  'other-chosen': ({ value, otherValue, node, origin }, { isOwn }) =>
    `${subject(`“${value}”`)} 아니라 ${origin === 'situation' ? '' : isOwn ? '내 ' : `${node}의 `}${subject(`“${otherValue}”`)} 선택되었습니다.`,
  'cannot-replace': ({ value }) =>
    `한번 선택된 값은 바뀌지 않으므로 ${topic(`“${value}”`)} 선택될 수 없습니다.`,
  'already-chosen': '이미 선택된 값이라 다시 제안해도 달라지는 것이 없습니다.',
  returned: ({ value, otherValue }) => `“${value}”의 결과는 “${otherValue}”입니다.`,
  'not-found': ({ value }) => `“${value}”에 해당하는 값이 없습니다.`,
  'not-swapped': ({ otherValue }) => `현재 값이 “${otherValue}”이므로 바꾸지 않았습니다.`,
  'quota-exceeded': '저장 공간 할당량을 다 써서 쓰지 못했습니다.',
  'store-full': '저장소가 가득 차서 쓰지 못했습니다.',
};
