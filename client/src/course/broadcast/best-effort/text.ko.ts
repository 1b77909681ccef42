import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { text } from './text.js';

export const bestEffortLesson: typeof text.value = {
  title: '최선 노력 브로드캐스트',
  summary: '가장 단순한 최선 노력(best-effort) 브로드캐스트에서 송신자가 전송 도중 다운되면 어떻게 될까요?',
  source: 'Cachin, Guerraoui, Rodrigues (2011) 3.2절',
  keyTerms: {
    algorithm: ['전달'],
    conclusion: ['최선 노력 브로드캐스트'],
  },
  steps: {
    algorithm: ({ sender, lossy, pizza }) => ({
      headline: `${josa(sender, '이/가')} 모두에게 ${josa(pizza, '을/를')} 보내지만 사본 하나가 유실됩니다.`,
      body: `브로드캐스트는 메시지 하나를 모든 노드에 보내는 것입니다. 수신자는 확인 응답(ACK)을 보내고 메시지를 애플리케이션에 넘깁니다. 이렇게 넘기는 것이 [전달(deliver)](deliver)입니다. ${lossy}의 사본은 도착하지 않았습니다.`,
    }),
    delivered: ({ sender, lossy, pizza }) => ({
      headline: `${josa(sender, '이/가')} 다시 보내 모든 노드에 ${josa(pizza, '이/가')} 전달됩니다.`,
      body: `${lossy}의 ACK가 제때 오지 않자 ${josa(sender, '이/가')} 사본을 재전송했습니다. 중복은 수신자가 버립니다. 알고리즘은 이것이 전부입니다.`,
    }),
    halfway: ({ sender, reached, lossy, last, tea }) => ({
      headline: `${josa(sender, '이/가')} ${josa(tea, '을/를')} 브로드캐스트하는 중입니다.`,
      body: `${reached}에게는 전달되었습니다. ${lossy}의 사본은 또 유실되었고 ${last}의 사본은 아직 보내기 전입니다. 이제 ${josa(sender, '이/가')} 다운됩니다.`,
    }),
    predict: ({ sender, reached, lossy, last, tea }) => ({
      headline: `${josa(sender, '이/가')} 다운되었습니다.`,
      body: '나머지 노드는 계속 동작하고, 이제부터는 유실도 없습니다.',
      question: `${josa(lossy, '과/와')} ${last}에게 ${josa(tea, '이/가')} 전달될까요?`,
      choices: {
        lossy: { label: `${lossy}만`, reply: '유실된 사본은 네트워크가 아니라 송신자가 다시 보냅니다.' },
        last: {
          label: `${last}만`,
          reply: '이미 보낸 사본이라면 도착할 수 있지만 이 사본은 보내기 전이었습니다.',
        },
        both: {
          label: '둘 다',
          reply: `${josa(reached, '은/는')} 애플리케이션에 넘길 뿐, 중계하지 않습니다.`,
        },
        neither: {
          label: '둘 다 아님',
          reply: '메시지를 보내는 노드는 송신자뿐인데, 그 송신자가 다운되었습니다.',
        },
      },
    }),
    missed: ({ reached, lossy, last, tea }) => ({
      headline: `${josa(reached, '과/와')} 달리 ${josa(lossy, '과/와')} ${josa(last, '은/는')} ${josa(tea, '을/를')} 끝내 받지 못합니다.`,
      body: `클러스터를 더 실행해도 아무도 ${josa(tea, '을/를')} 보내지 않습니다. 두 노드는 그런 메시지가 있는지도 모르므로 요청할 수 없습니다.`,
    }),
    explore: () => ({
      headline: '언제 다운되면 수신자들의 결과가 엇갈릴까요?',
      body: '유실이 없는 새 실행입니다. 송신자가 사본을 몇 개 보낸 뒤 다운될지 골라 보세요.',
    }),
    conclusion: () => ({
      headline: '최선 노력 방식은 송신자가 다운되지 않아야 전달을 보장합니다.',
      body: '[최선 노력 브로드캐스트](bestEffortBroadcast)는 송신자가 [정상 노드](correctNode)이면 유실을 극복합니다. 그 이상을 보장하려면 수신자가 도와야 합니다. 다음 레슨에서는 다운을 알아채는 방법을 봅니다.',
    }),
  },
  experiment: ([sender]) => ({
    label: `${sender}의 다운 전에 보낸 사본`,
    formatValue: (copies) => `${copies}개`,
    describe: ({ delivered, isViolation }) => ({
      summary: `3개 중 ${delivered}개에 전달`,
      headline: isViolation
        ? `수신자 3개 중 ${delivered}개에만 전달되어 결과가 엇갈립니다.`
        : `${delivered === 0 ? '어느 수신자에도 전달되지 않아' : '모든 수신자에 전달되어'} 우연히 결과가 같습니다.`,
    }),
  }),
};
