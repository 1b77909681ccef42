import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { text } from './text.js';

export const reliableBroadcastLesson: typeof text.value = {
  title: '신뢰성 브로드캐스트',
  summary:
    '송신자가 또 전송 도중 다운됩니다. 장애 감지기를 갖춘 노드들은 일치성(agreement)을 어떻게 지킬까요?',
  source: 'Cachin, Guerraoui, Rodrigues (2011) 3.3절',
  keyTerms: {
    predict: ['송신자 장애 감지'],
    relayed: ['신뢰성 브로드캐스트'],
  },
  steps: {
    halfway: ({ sender, holder, tea }) => ({
      headline: `${josa(sender, '이/가')} ${josa(tea, '을/를')} 아직 ${holder}에게만 보냈습니다.`,
      body: `[신뢰성(reliable) 브로드캐스트](reliableBroadcast)는 [일치성](agreement)을 보장합니다. [정상 노드](correctNode) 하나에 전달된 메시지는 모든 정상 노드에 전달됩니다. 각 노드는 받은 메시지를 보관하고 [장애 감지기](failureDetector)를 실행합니다. 이제 ${josa(sender, '이/가')} 다운됩니다.`,
    }),
    predict: ({ sender, holder, tea }) => ({
      headline: `${josa(sender, '이/가')} 다운되었고 나머지 노드가 이를 의심합니다.`,
      body: `${josa(holder, '은/는')} 이미 한 [전달](deliver)을 취소할 수 없습니다. 노드는 송신자 대신 메시지를 보낼 수 있는데, 이것이 중계(relay)입니다. 어느 노드든 또 다운될 수 있습니다.`,
      question: `원래 송신자가 의심되면 중계합니다. 셋 중 몇 개가 ${josa(tea, '을/를')} 중계할까요?`,
      choices: {
        none: {
          label: '0개',
          reply: '송신자를 의심하지 않을 때만 그렇습니다. 송신자는 재시작하지 않을 수도 있습니다.',
        },
        one: { label: '1개', reply: `${holder}도 중계 도중 다운될 수 있으므로 중계받은 노드도 중계합니다.` },
        two: { label: '2개', reply: '마지막 수신자도 자기가 마지막인 줄 모르므로 중계합니다.' },
        three: { label: '3개', reply: '메시지를 가지고 있고 그 송신자를 의심하는 노드는 모두 중계합니다.' },
      },
    }),
    relayed: ({ holder, one, other, tea }) => ({
      headline: `${josa(holder, '이/가')} ${josa(tea, '을/를')} 중계하고, 이를 받은 ${josa(one, '과/와')} ${other}도 중계합니다.`,
      body: '노드는 원래 송신자가 의심되는 메시지를 모두 중계하므로 중복이 생깁니다. 중복은 내용이 아니라 원래 송신자와 일련번호로 가려내어 버립니다.',
    }),
    explore: () => ({
      headline: '이번에도 결과가 엇갈리는 다운 시점이 있을까요?',
      body: '송신자가 사본을 몇 개 보낸 뒤 다운될지 골라 보세요. 어느 수신자에도 전달되지 않는 경우를 찾고, 그것이 일치성 위반인지 생각해 보세요.',
    }),
    conclusion: () => ({
      headline: '정상 노드 모두에 전달되거나, 어느 정상 노드에도 전달되지 않습니다.',
      body: '정상 송신자의 메시지는 반드시 전달됩니다. 송신자를 의심한 뒤에야 중계하므로 지연 중계(lazy) 방식이라고 합니다. 의심이 틀려도 사본이 늘 뿐 일치성은 깨지지 않습니다. 다운된 노드에 전달된 것은 따지지 않습니다.',
    }),
  },
  experiment: ([sender]) => ({
    label: `${sender}의 다운 전에 보낸 사본`,
    formatValue: (copies) => `${copies}개`,
    describe: ({ delivered, copies }) => ({
      summary: `3개 중 ${delivered}개에 전달`,
      headline:
        delivered === 0
          ? `다운된 ${sender}에게만 전달되었으므로 일치성은 지켜집니다.`
          : `직접 ${copies}개, 중계로 ${delivered - copies}개, 모두 ${delivered}개 노드에 전달되었습니다.`,
    }),
  }),
};
