import { summarizeNames } from '../../../ui/text/lists.ko.js';
import type { byzantineSentences as english } from './byzantine.text.js';
import { object, subject } from './particles.js';
import type { SentenceContext } from './sentences.js';

const behaviours = {
  silent: '침묵합니다',
  equivocating: '거짓말을 합니다',
  'forge-votes': '표를 위조합니다',
  colluding: '공모합니다',
  manual: '비잔틴 노드입니다',
};

const listShares = ({ nameShares }: SentenceContext, appendParticle: (value: string) => string): string =>
  nameShares('나')
    .map(
      ({ nodes, values }) =>
        `${summarizeNames(nodes)}에게는 ${appendParticle(values.map((value) => `“${value}”`).join(', ') || '빈 값(no-op)')}`,
    )
    .join(', ');

export const byzantineSentences: typeof english.value = {
  byzantine: ({ nodes, strategy }, { isOwn }) =>
    `${subject(isOwn ? '내 노드' : nodes)} ${behaviours[strategy]}.`,
  'correct-again': ({ node }, { isOwn }) => `${subject(isOwn ? '내 노드' : node)} 다시 프로토콜을 따릅니다.`,
  'next-command-shows': '비잔틴 노드는 규칙을 어깁니다. 명령을 보내 보면 어떻게 되는지 알 수 있습니다.',
  'next-value-shows': '비잔틴 노드는 규칙을 어깁니다. 이 노드가 값을 보내면 어떻게 되는지 알 수 있습니다.',
  'harmless-follower': '엔트리는 리더만 보내므로 팔로워는 거짓말할 기회가 없습니다.',
  'needs-colluders': ({ count }) =>
    `노드 ${count}개가 공모해야 공격을 시작합니다. 그보다 적으면 표준 PBFT가 견딥니다.`,
  'may-break': '공모하는 프라이머리는 다음 명령에서 일치성을 깰 수 있습니다.',
  'sent-conflicting': ({ node }, context) =>
    `${subject(context.isOwn ? '내 노드' : node)} ${listShares(context, object)} 보냈습니다.`,
  'voted-conflicting': ({ node }, context) =>
    `${subject(context.isOwn ? '내 노드' : node)} ${listShares(context, (value) => `${value}에`)} 찬성한다고 알렸습니다.`,
  'sends-no-votes': ({ nodes }, { isOwn }) => `${subject(isOwn ? '내 노드' : nodes)} 표를 보내지 않습니다.`,
  'forgery-fails': '남의 이름으로 낸 표는 서명 검사에서 걸러지고, 자기 이름으로 낸 표만 인정됩니다.',
  tolerated: ({ needed, of }) => `노드 ${of}개 중 ${needed}개만 있으면 정족수가 됩니다.`,
  'only-one': ({ needed }) => `둘 중 하나만 ${needed}표를 얻을 수 있습니다.`,
  misled: ({ nodes }, { isOwn }) => `속았던 ${isOwn ? '내 노드' : summarizeNames(nodes)}도 따라잡았습니다.`,
  'leader-replaced': '타임아웃 뒤 새 리더가 이어받았습니다.',
  stalled: ({ node }) => `뷰 변경으로 ${subject(node)} 프라이머리가 된 뒤에야 커밋되었습니다.`,
  'stalled-at-risk': ({ count }) =>
    `뷰 변경 덕에 커밋되었지만, 장애 노드가 ${count}개라 뷰 변경도 막힐 수 있었습니다.`,
  lucky: ({ needed, count }) =>
    `이번에는 ${needed}표가 모였지만, 장애 노드가 ${count}개라 막힐 수도 있었습니다.`,
  unguaranteed: '장애가 너무 많아 아무것도 보장되지 않습니다.',
  'over-limit': ({ count, needed, of }) =>
    `레플리카 ${of}개로는 장애 노드를 ${of - needed}개까지 견디는데, 지금은 ${count}개입니다.`,
  'which-node': '정상 노드는 모순된 메시지(equivocation)를 보내지 않습니다. 누가 보냈을까요?',
};
