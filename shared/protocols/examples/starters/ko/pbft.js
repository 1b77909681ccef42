import { defineProtocol } from 'quorate';

// PBFT 논문의 §4.2, §4.4, §4.5.2를 따라 구현하세요. 단계가 바뀌어도 이 파일에
// 이어서 작성합니다. 각 부분이 몇 단계에 필요한지는 주석에 적혀 있습니다.
export default defineProtocol({
  name: 'pbft',
  volatile: () => ({ view: 0, log: new Map(), lastExecuted: 0 }),

  onRequest(node, { id, operation }) {
    multicast(node, { type: 'Request', id, operation });
  },

  onMessage(node, from, message) {
    // 1단계: node.verify로 서명을 검증하세요.
    switch (message.type) {
      case 'Request':
        // 1단계: 프라이머리는 요청에 일련번호를 매깁니다.
        // 3단계: 백업은 이 요청이 실행되기를 기다립니다.
        break;
      case 'PrePrepare':
        // 1단계: 백업은 이 메시지를 수락하고 Prepare를 보냅니다.
        // 2단계: 프라이머리가 비잔틴 노드일 수도 있습니다.
        break;
      case 'Prepare':
      case 'Commit':
        // 1단계: 표를 세고, 충분히 모이면 Commit을 보내거나 실행하세요.
        break;
      case 'ViewChange':
        // 3단계: 유효한지 검증한 뒤에 세세요.
        break;
      case 'NewView':
        // 3단계: 유효한지 검증한 뒤에 새 뷰에 진입하세요.
        break;
    }
  },

  onTimer(node, name) {
    // 3단계: 다음 뷰로 이동하세요.
  },

  display: (node) => ({
    role: node.id === primaryOf(node, node.volatile.view) ? 'leader' : 'backup',
    epoch: node.volatile.view,
  }),
});

/** 메시지에 서명해서 자신을 포함한 모든 레플리카에 보냅니다. */
function multicast(node, body) {
  const message = node.sign(body);
  node.broadcast(message);
  node.send(node.id, message);
}

function primaryOf(node, view) {
  return `n${(view % (node.peers.length + 1)) + 1}`;
}
