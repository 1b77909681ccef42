import type { Prompt } from '../../../activities/quiz/quiz.js';
import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type {
  Arrival,
  DeliverySituation,
  GossipSituation,
  Message,
  OrderSituation,
  RelaySituation,
} from './situation.js';
import type { text } from './text.js';

const describe = ({ origin, sequence, value }: Message): string =>
  `${origin}의 ${sequence}번 메시지 “${value}”`;
const list = (messages: readonly Message[]): string => messages.map(describe).join(', ') || '없음';

function describeArrival({ message, relayedBy }: Arrival): string {
  return `${josa(describe(message), '이/가')} ${relayedBy === null ? '' : `${relayedBy}의 중계로 `}도착했습니다.`;
}

const reliable = '프로토콜: 신뢰성 브로드캐스트(지연 중계 방식, FIFO 순서)';

function askDelivery(facts: DeliverySituation): Prompt {
  const { message, delivered, heldBack, missingCauses } = facts;
  const causes = missingCauses.map(
    (cause) =>
      `${josa(message.origin, '은/는')} ${josa(describe(cause), '을/를')} 전달한 뒤에 이 메시지를 보냈습니다. 내 노드에는 ${josa(`“${cause.value}”`, '이/가')} 아직 오지 않았습니다.`,
  );
  return {
    message: describeArrival(facts),
    state: [reliable, `전달함: ${list(delivered)}`, `보류 중: ${list(heldBack)}`, ...causes],
    choices: { deliver: '지금 전달하기', hold: '보류하기', drop: '버리기' },
  };
}

function askRelay(facts: RelaySituation): Prompt {
  return {
    message: `${describeArrival(facts)} 전달한 다음, 중계도 해야 할까요?`,
    state: [
      reliable,
      '처음 받은 메시지입니다.',
      `장애 감지기가 ${josa(facts.suspects.join(', '), '을/를')} 의심하고 있습니다.`,
    ],
    choices: { yes: '지금 중계하기', no: '지금은 중계하지 않기' },
  };
}

function askOrder({ own, other, sender, isSenderUp, log, commitIndex }: OrderSituation): Prompt {
  const order = log.map((value, i) => `#${i + 1}\u00a0“${value}”`).join(', ');
  return {
    message: `${commitIndex === 0 ? '아직 커밋된 것이 없다고' : `#${commitIndex}까지 커밋되었다고`} 리더가 알려 왔습니다. 지금 무엇을 전달할까요?`,
    state: [
      '프로토콜: 원자적 브로드캐스트',
      `내가 ${josa(`“${own}”`, '을/를')} 보낸 뒤 ${josa(sender, '이/가')} ${josa(`“${other}”`, '을/를')} ${isSenderUp ? '보냈습니다' : '보내고 다운되었습니다'}.`,
      `리더에게서 받았고 아직 전달하지 않은 메시지: ${order}`,
    ],
    choices: {
      none: '아직 전달하지 않기',
      own: `“${own}”만`,
      ownother: `“${own}” 다음 “${other}”`,
      otherown: `“${other}” 다음 “${own}”`,
    },
  };
}

function askGossip(facts: GossipSituation): Prompt {
  return {
    message: `${describeArrival(facts)} 지금 누구에게 보낼까요?`,
    state: [
      `프로토콜: 가십(팬아웃 ${facts.fanOut}, 홉 제한 없음)`,
      facts.earlierCopies === 0
        ? '처음 받은 메시지입니다.'
        : `같은 메시지를 이미 ${facts.earlierCopies}차례 받았습니다.`,
      '의심하는 노드는 없습니다.',
    ],
    choices: { none: '보내지 않기', some: `무작위로 고른 노드 ${facts.fanOut}개`, all: '모든 노드' },
  };
}

const book = 'Cachin, Guerraoui, Rodrigues (2011)';

export const broadcastQuiz: typeof text.value = {
  task: '노드 5개 중 하나를 맡았습니다. 문제에 나온 프로토콜이라면 어떻게 할까요?',
  glossaryTitle: '전달, 중계, 커밋이란?',
  glossary: [
    '네트워크에서 받은 메시지를 애플리케이션에 넘기는 것이 전달(deliver)입니다. 받은 메시지를 바로 넘기지 않고 보류할 수도 있습니다.',
    '송신자는 자기가 브로드캐스트하는 메시지에 1, 2, 3 순으로 번호를 붙입니다. 다른 노드의 메시지를 대신 보내는 것이 중계(relay)입니다.',
    'FIFO는 선입선출(first in, first out)입니다. 네트워크에서는 메시지가 지연되거나 순서가 바뀔 수 있습니다.',
    '이 퀴즈의 원자적 브로드캐스트에서는 리더가 모든 메시지에 번호를 매기고, 현재 임기의 메시지는 과반수가 저장하면 커밋합니다.',
  ],
  rules: {
    noDuplication: {
      statement: '메시지는 한 번만 전달합니다. 같은 메시지인지는 원래 송신자와 번호로 판단합니다.',
      source: `${book} 3.3절, 속성 RB2`,
    },
    relay: {
      statement: '지연 중계 방식에서는 메시지를 보관해 두었다가, 원래 송신자가 의심되면 그때 중계합니다.',
      source: `${book} 3.3절, 알고리즘 3.2`,
    },
    fifo: {
      statement: '한 송신자의 메시지는 번호 순서대로 전달합니다.',
      source: `${book} 3.9절, 알고리즘 3.12`,
    },
    causal: {
      statement: 'FIFO 순서는 다른 송신자의 메시지를 기다리지 않습니다. 인과 순서보다 약한 보장입니다.',
      source: `${book} 3.9절`,
    },
    totalOrder: {
      statement: '전체 순서를 지키려면 커밋된 메시지만 리더가 정한 순서대로 전달합니다.',
      source: `${book} 6.1절, Raft 논문 5.3절`,
    },
    atomicity: { statement: '커밋된 메시지는 송신자가 다운되어도 전달합니다.', source: `${book} 6.1절` },
    gossip: {
      statement:
        '홉 제한이 없는 가십에서는 메시지를 처음 받았을 때만, 무작위로 고른 노드 몇 개에 중계합니다.',
      source: 'Kermarrec, Massoulié, Ganesh (2003)',
    },
  },
  questions: {
    duplicate: (facts) => ({
      ...askDelivery(facts),
      explanation: `이미 전달한 메시지이므로 중복입니다. ${josa(`${facts.relayedBy}`, '이/가')} ${josa(facts.message.origin, '을/를')} 의심하게 되자, 내가 이미 받은 줄 모르고 중계한 것입니다.`,
    }),
    sameValue: (facts) => ({
      ...askDelivery(facts),
      explanation: `내용은 같지만 번호가 다르므로 중복이 아닙니다. ${josa(facts.message.origin, '이/가')} ${josa(`“${facts.message.value}”`, '을/를')} 두 번 브로드캐스트했습니다.`,
    }),
    gap: (facts) => ({
      ...askDelivery(facts),
      explanation: `${facts.message.origin}의 ${facts.message.sequence - 1}번 메시지를 먼저 전달해야 하는데 아직 오지 않았습니다. 다른 송신자의 번호는 상관없습니다. FIFO 순서가 필요 없다면 바로 전달합니다.`,
    }),
    gapRemains: (facts) => ({
      ...askDelivery(facts),
      explanation: `${facts.message.origin}의 1번 메시지가 아직 오지 않았습니다. 그 메시지가 도착하면 세 메시지를 순서대로 전달합니다.`,
    }),
    fillsGap: (facts) => ({
      ...askDelivery(facts),
      explanation: `${facts.message.origin}의 메시지 중 바로 다음 차례이므로 전달합니다. 이어서 보류 중이던 메시지도 전달합니다.`,
    }),
    answerFirst: (facts) => ({
      ...askDelivery(facts),
      explanation: `${facts.message.origin}의 메시지 중 바로 다음 차례이므로 FIFO 순서에서는 전달합니다. 인과(causal) 순서라면 보류합니다. 아직 받지 못한 메시지의 답장일 수 있기 때문입니다.`,
    }),
    originTrusted: (facts) => ({
      ...askRelay(facts),
      explanation: `${josa(facts.message.origin, '을/를')} 의심하지 않으므로, 모두에게 보내는 일은 송신자에게 맡깁니다. 메시지는 보관했다가 나중에 의심하게 되면 중계합니다. 즉시 중계(eager) 방식이라면 지금 중계합니다.`,
    }),
    originSuspected: (facts) => ({
      ...askRelay(facts),
      explanation: `${josa(facts.message.origin, '이/가')} 모두에게 보내기 전에 다운되었을 수 있고, ${facts.relayedBy}도 다운될 수 있습니다. 내 노드가 다운되지 않는 한, 내가 전달한 메시지는 모든 정상 노드가 전달해야 합니다.`,
    }),
    uncommitted: (facts) => ({
      ...askOrder(facts),
      explanation:
        '커밋되기 전에는 새 리더가 순서를 다르게 정할 수 있습니다. 전달은 취소할 수 없으므로 내 메시지도 기다립니다.',
    }),
    committed: (facts) => ({
      ...askOrder(facts),
      explanation:
        '내가 먼저 보냈지만 리더에게는 내 메시지가 나중에 도착했습니다. 전체 순서는 모든 노드에서 순서가 같다는 뜻이며, 보낸 순서와는 달라도 됩니다.',
    }),
    senderCrashed: (facts) => ({
      ...askOrder(facts),
      explanation:
        '리더는 이미 두 메시지를 이 순서로 전달했습니다. 송신자가 다운되어도 메시지는 정상 노드 모두에 전달되거나 어디에도 전달되지 않아야 합니다(원자성, 또는 일치성).',
    }),
    firstCopy: (facts) => ({
      ...askGossip(facts),
      explanation:
        '가십에서는 송신자를 의심하지 않아도 새 메시지를 중계합니다. 노드를 몇 개만 고르므로 부하는 분산되지만, 아무도 고르지 않은 노드는 메시지를 받지 못합니다.',
    }),
    secondCopy: (facts) => ({
      ...askGossip(facts),
      explanation:
        '첫 사본을 받았을 때 이미 중계했습니다. 홉 수 제한 없이 중복까지 중계하면 가십이 끝나지 않습니다.',
    }),
  },
};
