import { formatEventField, getNodeNameFromField } from '../../ui/text/event-sentences.js';
import { appendKoreanParticle } from '../../ui/text/josa.js';
import { summarizeNames } from '../../ui/text/lists.ko.js';
import type { customText } from './text.js';

export const custom: typeof customText.value = {
  name: '직접 만든 프로토콜',
  description: '편집기에서 작성한 코드를 실행합니다',
  fields: { outputs: '최근 출력' },
  named: (name, id) => `${name}(${id})`,
  atLine: (explanation, line) => `${explanation} (${line}행)`,
  stopped: (names, error) => `${summarizeNames(names)}의 실행이 중단되었습니다: ${error}`,
  causes: {
    'output-safety': '관련된 노드의 잘못이 아닐 수도 있습니다',
    'node-rules': '직접 규칙을 어긴 노드만 잘못한 것으로 봅니다',
  },
  invariants: {
    'output-safety': { name: '출력 안전성', description: '노드들의 출력이 서로 충돌하지 않습니다.' },
    'node-rules': { name: '프로토콜 준수', description: '모든 노드가 과제의 규칙과 형식을 따릅니다.' },
  },
  events: {
    'note:request': (me, d) =>
      `${appendKoreanParticle(me, '이/가')} 받은 요청 ${formatEventField(d, 'id')}: ${formatEventField(d, 'value')}`,
    'note:reply': (me, d) =>
      `요청 ${formatEventField(d, 'id')}에 대한 ${me}의 응답: ${formatEventField(d, 'value')}`,
    'note:output': (me, d) => `${me}의 출력: ${formatEventField(d, 'value')}`,
    'note:log': (me, d) => `${me}의 로그: ${formatEventField(d, 'value')}`,
    'note:rule-violated': (me, d) =>
      `${appendKoreanParticle(me, '이/가')} 규칙을 어겼습니다: ${formatEventField(d, 'title.ko')}`,
    'note:program-failed': (me, d) => `${me}의 실행이 중단되었습니다: ${formatEventField(d, 'title.ko')}`,
    'note:peer-flooding': (me, d, name) =>
      `${appendKoreanParticle(me, '이/가')} 처리량 한도를 넘은 ${getNodeNameFromField(d, 'from', name)}의 메시지를 버리고 있습니다. 메시지를 끝없이 주고받는 코드가 없는지 확인하세요.`,
  },
};
