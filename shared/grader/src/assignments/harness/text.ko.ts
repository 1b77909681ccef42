import type { HarnessText } from './text.js';

const quote = (names: readonly string[]) => names.map((name) => `\`${name}\``).join(', ');

export const harness: HarnessText = {
  stages: {
    'no-faults': '장애 없음',
    'message-faults': '메시지 유실, 중복, 순서 바뀜',
    partitions: '네트워크 파티션',
    crashes: '다운과 재시작',
  },
  program: '프로그램',
  programErrors: {
    syntax: (_node, message) => ({ title: '문법 오류', explanation: message }),
    exception: (node, message) => ({
      title: '처리되지 않은 예외',
      explanation: `${node}에서 예외가 발생했습니다. ${message}`,
    }),
    time: (node) => ({
      title: '시간 초과',
      explanation: `${node}의 코드가 끝나지 않아 중단했습니다. 무한 루프가 있는지 확인하세요. 기다려야 한다면 타이머를 설정하고 반환하세요.`,
    }),
    memory: (node) => ({
      title: '메모리 부족',
      explanation: `${node}의 메모리가 가득 찼습니다. 계속 커지는 배열이나 문자열이 있는지 확인하세요.`,
    }),
    recursion: (node) => ({
      title: '스택 오버플로',
      explanation: `${node}의 함수 호출이 너무 깊습니다. 끝나지 않는 재귀 호출이 있는지 확인하세요.`,
    }),
    limit: (node, message) => ({
      title: '제한 초과',
      explanation: `${node}의 실행을 중단했습니다. ${message}`,
    }),
  },
  flood: (timeMs) => ({
    title: '메시지 폭주',
    explanation: `한 번의 실행에 허용된 메시지와 타이머를 ${timeMs} ms 만에 모두 썼습니다. 노드끼리 메시지를 끝없이 주고받지 않는지, 타이머가 너무 짧지 않은지 확인하세요.`,
  }),
  nodeFlood: (node) => ({
    title: '처리량 한도 초과',
    explanation: `메시지나 계산이 너무 많아 ${node}의 실행을 중단했습니다. 너무 짧은 타이머, 느린 핸들러, 자신에게 끝없이 보내는 메시지가 있는지 확인하세요.`,
  }),
  possiblePeerFault: '이 노드의 코드가 아니라 다른 노드가 보낸 메시지가 원인일 수도 있습니다.',
  noProgram: (node) => ({
    title: '실행할 코드 없음',
    explanation: `${node}의 브라우저에 이 과제의 코드가 없습니다. 먼저 편집기에서 작성하세요.`,
  }),
  tooMuchWork: (timeMs) => ({
    title: '연산량 초과',
    explanation: `한 번의 실행에 허용된 연산량을 ${timeMs} ms 만에 모두 썼습니다. 핸들러가 너무 느리지 않은지, 노드끼리 메시지를 끝없이 주고받지 않는지 확인하세요.`,
  }),
  largeStep: (node, limit) => ({
    title: '데이터 한도 초과',
    explanation: `${node}의 핸들러가 한 번에 만든 메시지, 출력, 응답이 ${limit}자를 넘었습니다. 값의 개수나 크기를 줄이세요.`,
  }),
  largeRun: (length) => ({
    title: '데이터 한도 초과',
    explanation: `노드가 만든 메시지, 출력, 응답이 ${length}자에 달해 과제를 검사할 메모리가 부족합니다. 값의 개수나 크기를 줄이세요.`,
  }),
  ownInvariant: (name, node) => ({
    title: '직접 정의한 불변식 위반',
    explanation: `${node}의 핸들러가 실행된 뒤 \`${name}\` 함수가 false를 반환했습니다.`,
  }),
  wrongFormat: (node, method, error) => ({
    title: '형식 오류',
    explanation: `${node}의 \`node.${method}\` 호출이 잘못되었습니다. ${error}`,
  }),
  unknownType: (type, types) =>
    `\`${type}\` 타입은 이 과제에 없습니다. 쓸 수 있는 타입: ${quote(types) || '없음'}.`,
  unknownTimer: (name, names) =>
    `\`${name}\` 타이머는 이 과제에 없습니다. 쓸 수 있는 타이머: ${quote(names) || '없음'}.`,
  extraField: (field, format) => `\`${field}\` 필드는 넣을 수 없습니다. 형식은 정확히 \`${format}\`입니다.`,
  wrongField: (field, value, format) =>
    `\`${field}\` 필드의 값이 \`${value}\`입니다. 올바른 형식은 \`${format}\`입니다.`,
  tooSmall: (field, value, min) =>
    `\`${field}\` 필드의 값이 \`${value}\`입니다. ${min} 이상이어야 하므로, 이 값을 계산하거나 줄이는 곳을 확인하세요.`,
  reduced: (nodes, faults) =>
    `찾아낸 가장 작은 반례: 노드 ${nodes}개, 장애 ${faults === 0 ? '없음' : `${faults}건`}.`,
  reducedWithScript: (nodes, faults, scripted) =>
    `찾아낸 가장 작은 반례: 노드 ${nodes}개${faults === 0 ? '' : `, 장애 ${faults}건`}. ${scripted}의 메시지는 테스트가 대신 보냅니다.`,
  cause: (timeMs, event, reason) => `${timeMs} ms의 이벤트(${event})를 보세요. ${reason}`,
  causes: {
    extraElection: (node) => `여기서 ${node} 노드가 불필요한 선거를 처음으로 시작합니다.`,
    extraMessage: (node) => `여기서 ${node} 노드가 보내면 안 되는 메시지를 처음으로 보냅니다.`,
    extraReset: (node) => `${node} 노드는 이런 이벤트에서 타임아웃을 뒤로 미루면 안 됩니다.`,
    partialSend: (node) => `여기서 ${node} 노드가 메시지를 일부 노드에만 보냅니다.`,
    peerChoice: (node) => `여기서 ${node} 노드가 보낼 상대를 고르는데, 끝까지 뽑히지 않는 노드가 있습니다.`,
    timeoutChoice: (node) => `여기서 ${node} 노드가 길이가 잘못된 타임아웃을 시작합니다.`,
    stoppedTimer: (node) => `이 이벤트가 끝난 뒤 ${node} 노드에는 돌고 있는 타이머가 없습니다.`,
    noReaction: (node) => `${node} 노드는 이때 해야 할 일을 끝내 하지 않았습니다.`,
    noTimeout: (node) => `이 이벤트 뒤에 ${node} 노드에서 타임아웃이 일어나야 했지만 일어나지 않았습니다.`,
    noRepeat: (node) => `${node} 노드는 여기서 메시지를 보낸 뒤, 제때 다시 보내지 않았습니다.`,
    noHeartbeat: (node) =>
      `${node} 노드는 여기서 하트비트를 보낸 뒤, 선거가 시작될 때까지 다음 하트비트를 보내지 않았습니다.`,
    noAnswer: (node) => `${node} 노드의 마지막 시도이며, 응답을 충분히 받지 못했습니다.`,
    noSuccess: (node) => `여기서 ${node} 노드가 선거를 시작하지만 표를 충분히 받지 못합니다.`,
    lateDelivery: (node) => `가장 오래 걸린 항목을 ${node} 노드가 이때야 전달합니다.`,
    messageLoop: (node) =>
      `이 종류의 이벤트가 꼬리를 물고 반복되면서 허용량을 가장 많이 썼습니다. 가장 긴 반복은 여기서 ${node} 노드가 보낸 메시지로 시작됩니다.`,
    mostWork: (_node) => '이 종류의 이벤트가 허용량을 가장 많이 썼습니다.',
    reported: (node) => `테스트가 ${node} 노드의 이 이벤트를 원인으로 지목했습니다.`,
    lastStep: (node) => `${node} 노드의 마지막 이벤트입니다. 원인은 더 앞에 있을 수도 있습니다.`,
    unknown: () => '이 실행의 마지막 이벤트입니다. 어느 이벤트가 원인인지는 테스트가 알려 주지 않았습니다.',
  },
  events: {
    start: (node) => `${node} 시작`,
    restart: (node) => `${node} 재시작`,
    message: (node, type, from) => `${node}: ${from}의 ${type} 수신`,
    timer: (node, name) => `${node}: ${name} 타이머 만료`,
    request: (node, type) => `${node}: 클라이언트의 ${type} 요청 수신`,
    crash: (node) => `${node} 다운`,
    partition: (side) => `파티션 발생: ${side} 노드가 나머지와 끊김`,
    heal: '파티션 복구',
    earlyTimeout: (node, name) => `테스트가 ${node}의 ${name} 타이머를 앞당김`,
    drop: (type, from, to) => `${from} → ${to} ${type} 유실`,
    duplicate: (type, from, to) => `${from} → ${to} ${type} 중복`,
    delay: (type, from, to) => `${from} → ${to} ${type} 지연`,
    scripted: (type, from, to) => `${from}(테스트가 조종): ${to}에 ${type} 전송`,
  },
};
