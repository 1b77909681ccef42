import type { paxos as english } from './text.js';

export const paxos: typeof english = {
  title: '단일 값 Paxos(Single-decree Paxos)',
  summary: '제안자가 경쟁하고 노드가 다운되어도 값 하나에 합의하게 합니다.',
  statement: [
    '모든 노드가 제안자(proposer), 수락자(acceptor), 학습자(learner)를 겸합니다. 클라이언트는 언제든 아무 노드에나 `propose` 요청을 보냅니다.',
    {
      title: '제안 번호(ballot)와 과반수',
      items: [
        '제안 번호는 양의 정수이고, 코드에서는 `ballot`이라고 씁니다. 노드가 n개일 때 `n1` 노드는 1, 1 + n, 1 + 2n, …을, `n2` 노드는 2, 2 + n, …을 쓰며 나머지도 마찬가지입니다.',
        '과반수는 전체 n개의 절반을 넘는 수입니다.',
        '제안자와 같은 노드에 있는 수락자도 과반수에 넣어 셉니다. 이 수락자는 메시지 대신 함수로 직접 호출해도 되지만, 다른 수락자와 같은 규칙을 따라야 합니다.',
      ],
    },
    {
      title: '1단계',
      items: [
        '제안자는 자기 제안 번호 중 지금까지 쓴 것보다 큰 번호를 골라 모든 수락자에게 `Prepare`를 보냅니다.',
        '수락자는 더 큰 번호를 약속한 적이 없으면 이 번호를 약속하고 `Promise`로 답합니다.',
        '`accepted` 필드에는 수락한 제안 중 번호가 가장 큰 것을 담고, 없으면 `null`을 담습니다.',
      ],
    },
    {
      title: '2단계',
      items: [
        '과반수가 이 번호를 약속하면 제안자는 모든 수락자에게 `Accept`를 보냅니다.',
        '수락자가 이전에 수락한 제안을 `Promise`로 알려 오면, 그중 번호가 가장 큰 제안의 값을 보내야 합니다. 하나도 없을 때만 클라이언트의 값을 보냅니다.',
        '한 번호에 두 값을 쓰면 안 됩니다.',
        '수락자는 더 큰 번호를 약속한 적이 없으면 이 번호를 약속하고 제안을 수락한 뒤 `Accepted`로 답합니다.',
      ],
    },
    {
      title: '결정',
      items: [
        '과반수가 같은 번호의 제안을 수락하면 그 값이 선택됩니다(chosen). 제안자는 그 값으로 결정하고 다른 노드에 `Decided`를 보내며, 이를 받은 노드도 결정합니다.',
        "결정할 때는 `node.output({ type: 'decide', value })`를 호출합니다. 같은 출력을 반복해도 됩니다.",
        '결정한 뒤에도 `Prepare`와 `Accept`에는 이전과 똑같이 답하거나 `Decided`로 답해야 합니다.',
      ],
    },
    {
      title: '재시도',
      items: [
        '수락자는 거절할 때 `Nack`으로 답해도 됩니다. 레슨의 그림에 나온 거절 응답이 이 메시지입니다. `ballot`은 거절한 번호, `promised`는 약속한 가장 큰 번호입니다.',
        '아직 결정하지 못한 제안자는 `Nack`이 오든 안 오든 무작위 타임아웃(예: 150~300 ms) 뒤에 더 큰 번호로 다시 시작합니다.',
      ],
    },
    {
      title: '지켜야 할 성질',
      items: [
        '일치성(agreement): 결정한 값은 모두 같습니다.',
        '유효성(validity): 그 값은 클라이언트가 제안한 값입니다.',
        '종료성(termination): 아직 결정하지 않은 노드가 요청을 받으면, 다운되지 않는 한 결국 결정합니다. 장애가 없으면 모든 노드가 결정합니다.',
      ],
    },
    {
      title: '테스트 환경',
      items: [
        '노드는 2~7개입니다. 값은 빈 문자열을 포함한 임의의 문자열입니다.',
        '메시지는 보통 15 ms 안에 도착하지만 지연되거나 유실되거나 중복되거나 순서가 바뀔 수 있습니다. 네트워크 파티션도 생깁니다.',
        '어느 노드든 다운되었다가 `node.durable`만 가지고 재시작할 수 있습니다.',
        '장애는 몇 분씩 이어질 수 있습니다. 장애가 끝나면 과반수가 실행 중이며, 30초 안에 결정해야 합니다.',
        '클라이언트에 보내는 응답은 검사하지 않습니다.',
      ],
    },
  ],
  hints: [
    '수락자부터 구현하세요. 필요한 상태는 `promised`와 `accepted`뿐입니다. 제안자가 자기 노드에도 메시지를 보내면 자기 수락자를 따로 처리하지 않아도 됩니다.',
    '현재 제안 번호의 상태를 객체 하나에 담고, 번호가 바뀔 때마다 새로 만드세요. 번호가 다른 응답은 무시하고, 보낸 노드는 `Set`으로 셉니다.',
    '약속이 처음 과반수에 이르렀을 때 `Accept`를 보내세요. 그 뒤에 온 약속이나 요청 때문에 값이 바뀌면 안 됩니다.',
    '약속한 번호, 수락한 제안, 제안자가 마지막으로 쓴 번호는 다운된 뒤에도 남아 있어야 합니다.',
  ],
  tests: {
    'one-proposer': '제안자 하나',
    acceptor: '순서가 뒤바뀐 제안을 받는 수락자',
    proposer: '오래된 응답과 중복 응답을 받는 제안자',
    'two-proposers': '장애가 없을 때의 제안자 둘',
    'long-outage': '오래 지속되는 장애',
    'late-recovery': '재시도 직후에 끝나는 장애',
    competition: '경쟁하는 제안자',
    'proposer-crash': '제안 도중 제안자 다운',
    'acceptor-restart': '수락자 재시작',
    'proposer-restart': '제안자 재시작',
  },
  disagreement: (first, firstValue, second, secondValue) => ({
    title: '일치성 위반',
    explanation: `${first} 노드는 ${firstValue} 값으로, ${second} 노드는 ${secondValue} 값으로 결정했습니다. 제안자가 자신을 세는 방식을 확인하세요. 자기 수락자도 다른 수락자처럼 제안 번호를 검사해 저장하고, 수락한 제안을 알려야 합니다.`,
  }),
  invalidValue: (node, value) => ({
    title: '유효성 위반',
    explanation: `${node} 노드가 요청이나 메시지로 받은 적 없는 ${value} 값을 썼습니다.`,
  }),
  foreignBallot: (node, ballot, owner) => ({
    title: '다른 노드의 제안 번호',
    explanation: `${node} 노드가 ${owner}의 제안 번호인 ${ballot}번을 썼습니다. n개 중 k번째 노드는 k, k + n, k + 2n, …만 쓸 수 있습니다.`,
  }),
  unknownProposal: (node, ballot, value) => ({
    title: '받은 적 없는 제안',
    explanation: `${node} 노드가 ${ballot}번 제안(${value})을 수락했다고 알렸지만 그런 \`Accept\`를 받은 적이 없습니다. 수락한 번호는 약속한 번호와 별도로, 값과 함께 저장하세요.`,
  }),
  omittedProposal: (node, accepted, promised, hasRestarted) => ({
    title: '수락한 제안 누락',
    explanation: `${node} 노드가 ${accepted}번 제안을 수락했는데, ${promised}번의 \`Promise\`에는 제안이 없거나 더 오래된 제안이 담겨 있습니다. ${
      hasRestarted
        ? '그 사이에 재시작했습니다. 수락한 제안과 약속한 번호는 `node.durable`에 보관하세요.'
        : '수락한 제안 중 번호가 가장 큰 것을 항상 알리세요. 약속한 번호보다 작은 `Accept`는 자신이 보낸 것이어도 거절하고, 수락할 때는 약속한 번호도 올려야 합니다.'
    }`,
  }),
  brokenPromise: (node, promised, accepted, hasRestarted) => ({
    title: '약속 위반',
    explanation: `${node} 노드가 ${promised}번을 약속하고도 더 작은 ${accepted}번 제안을 수락했습니다. ${
      hasRestarted
        ? '그 사이에 재시작했습니다. 약속한 번호는 `node.durable`에 보관하세요.'
        : '약속한 번호보다 작은 `Prepare`와 `Accept`는 모두 거절하세요.'
    }`,
  }),
  twoValues: (node, ballot, first, second) => ({
    title: '한 제안 번호에 두 값',
    explanation: `${node} 노드가 ${ballot}번 \`Accept\`를 서로 다른 값(${first}, ${second})으로 보냈습니다. 늦게 온 약속이나 요청 때문에 값이 바뀌면 안 되고, 재시작한 뒤에도 같은 번호를 다시 쓰면 안 됩니다.`,
  }),
  earlyAccept: (node, ballot, voters, majority) => ({
    title: '과반수 없이 보낸 Accept',
    explanation: `${node} 노드가 ${ballot}번 \`Accept\`를 보냈지만 약속했다고 볼 수 있는 노드는 ${voters}뿐입니다. 과반수는 ${majority}개입니다. 정확히 절반으로는 부족합니다. 이 번호의 약속만, 수락자마다 한 번씩 세세요.`,
  }),
  wrongValue: (node, ballot, value, acceptors) => ({
    title: '수락된 제안 무시',
    explanation: `${node} 노드가 ${ballot}번으로 ${value} 값을 제안했습니다. 하지만 ${acceptors} 노드가 다른 값을 수락했다고 알렸고, 그 값은 이미 선택되었을 수도 있습니다. 약속 중 \`accepted.ballot\`이 가장 큰 것의 값을 쓰세요.`,
  }),
  notChosen: (node, value, voters, majority) => ({
    title: '과반수 없이 내린 결정',
    explanation: `${node} 노드가 ${value} 값이 선택되었다고 판단했지만 같은 번호의 제안을 수락했다고 볼 수 있는 노드는 ${voters}뿐입니다. 과반수는 ${majority}개입니다. 그 번호의 \`Accepted\`만 수락자마다 한 번씩 세고, 그 번호의 값으로 결정하세요.`,
  }),
  ownPromise: (node, promised, accepted) => ({
    title: '근거 없는 값 제안',
    explanation: `${node} 노드는 자신의 약속까지 세어야 ${promised}번의 과반수를 채웁니다. 그렇다면 자신이 수락한 ${accepted}번 제안의 값이나 번호가 더 큰 제안의 값을 써야 하는데, 다른 값을 제안했습니다. 자신이 수락한 제안까지 포함해 번호를 숫자로 비교하고, 번호가 가장 큰 제안의 값을 고르세요. 약속은 이 번호의 것만 한 번씩 세세요. 이번 \`Prepare\`를 보낸 뒤에 ${accepted}번을 수락했다면 자신의 약속을 저장하는지 확인하세요.`,
  }),
  ownAcceptance: (node, accepted, promised, isProposer) => ({
    title: '과반수 없이 내린 결정',
    explanation: `${node} 노드는 값이 선택되었다고 판단했지만, 어느 번호에서도 과반수가 확인되지 않았습니다. ${accepted}번 제안은 이 노드 자신의 표가 있어야 과반수가 됩니다. 그런데 이 노드가 보낸 ${promised}번 \`Promise\`를 보면 그 제안을 수락하지 않았습니다. 값이 같더라도 번호마다 따로, 수락자마다 한 번씩 세세요.${
      isProposer
        ? ' 자기 수락자는 더 큰 번호를 약속하지 않았을 때만 세고, 수락한 제안은 결정한 뒤에도 `node.durable`에 보관하세요.'
        : ''
    }`,
  }),
  reusedBallot: (node, ballot, used) => ({
    title: '제안 번호 재사용',
    explanation: `${node} 노드가 ${used}번으로 값을 제안한 뒤 재시작하고 ${ballot}번 \`Prepare\`를 보냈습니다. 번호를 다시 쓰면 한 번호에 두 값이 생길 수 있습니다. 마지막으로 쓴 번호를 \`node.durable\`에 보관하고 항상 더 큰 번호를 고르세요.`,
  }),
  wrongNack: (node, ballot, promised) => ({
    title: '잘못된 거절',
    explanation: `${node} 노드가 ${ballot}번을 거절했는데 \`Nack\`에 담긴 약속 번호는 더 작은 ${promised}번입니다. 더 큰 번호를 약속했을 때만 거절하고, 그 번호를 \`promised\`에 담으세요.`,
  }),
  notGranted: (node, type, ballot, reply) => ({
    title: '응답 누락',
    explanation: `${node} 노드가 더 큰 번호를 본 적이 없는데도 ${ballot}번 \`${type}\`에 \`${reply}\` 응답을 보내지 않았습니다. 수락자는 앞선 메시지를 놓쳤거나 다른 값을 수락했거나 이미 결정했더라도 답해야 합니다.`,
  }),
  fixedTimeout: {
    title: '무작위가 아닌 타임아웃',
    explanation:
      '모든 제안자가 정확히 같은 시각에 재시도했습니다. 이러면 서로를 끝없이 방해할 수 있습니다. 타임아웃은 매번 `node.random`으로 정하세요.',
  },
  termination: '종료성 위반',
  noPrepare: (node) => `${node} 노드가 요청을 받았지만 \`Prepare\`를 보내지도, 결정하지도 않았습니다.`,
  noMajority: (node, type, ballot, reply) =>
    `${node} 노드가 결정하지 못했습니다. 마지막으로 보낸 ${ballot}번 \`${type}\`에 과반수의 \`${reply}\` 응답이 오지 않았습니다. 수락자는 결정한 뒤에도 답해야 하고, 제안자는 몇 초 이내의 무작위 타임아웃마다 더 큰 번호로 재시도해야 합니다.`,
  longTimeout: (node, ballot, seconds) =>
    `${node} 노드가 제때 결정하지 못했습니다. 장애가 끝나면 30초 안에 결정해야 하는데, ${ballot}번의 타임아웃을 ${seconds}초로 설정했습니다. 여러 번 실패하더라도 타임아웃이 몇 초를 넘지 않도록 상한을 두세요.`,
  ignoredMajority: (node, type, ballot, reply) =>
    `${node} 노드가 ${ballot}번 \`${type}\`에 \`${reply}\` 응답을 충분히 받고도 결정하지 않았습니다. 자기 수락자를 포함해 과반수가 답하면 바로 진행하고, 그렇지 않으면 타임아웃 뒤에 재시도하세요.`,
  ignoredDecided: (node) => `${node} 노드가 \`Decided\`를 받았지만 \`decide\`를 출력하지 않았습니다.`,
  notAnnounced: (proposer, node) =>
    `${proposer} 노드는 결정했지만 ${node} 노드는 결정하지 않았습니다. 다른 모든 노드에 \`Decided\`를 보내세요.`,
};
