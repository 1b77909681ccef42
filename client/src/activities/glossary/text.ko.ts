import type { glossaryText } from './text.js';

export const glossary: typeof glossaryText.value = {
  // General
  replica: {
    term: '레플리카(replica)',
    definition: '데이터의 사본을 보관하는 서버. PBFT에서는 프라이머리와 백업을 통틀어 부릅니다.',
  },
  consensus: {
    term: '합의(consensus)',
    definition:
      '일부 노드에 장애가 나더라도 일치성, 유효성, 종료성을 지키며 제안된 값 중 하나를 결정하는 문제.',
  },
  validity: { term: '유효성(validity)', definition: '결정된 값은 누군가 제안한 값이라는 성질.' },
  termination: {
    term: '종료성(termination)',
    definition: '장애가 없는 노드는 모두 언젠가 결정을 내린다는 성질.',
  },
  flp: {
    term: 'FLP 불가능성(FLP impossibility)',
    definition:
      'Fischer, Lynch, Paterson(1985)의 정리. 메시지 지연과 처리 시간에 상한이 없고 노드가 하나라도 다운될 수 있으면, 일치성과 유효성을 지키는 어떤 결정론적 프로토콜에도 끝내 결정하지 못하는 실행이 있습니다. 메시지 유실이 없어도 그렇습니다. 모든 실행이 그렇다는 뜻은 아닙니다. 무작위 타임아웃을 쓰는 Raft도 메시지가 제때 와야 결정합니다.',
  },
  correctNode: { term: '정상 노드(correct node)', definition: '프로토콜을 따르고 다운되지 않는 노드.' },
  majority: {
    term: '과반수(majority)',
    definition: '투표 노드 중 절반을 넘는 노드들. 두 과반수에는 항상 공통 노드가 있습니다.',
  },
  quorum: {
    term: '정족수(quorum)',
    definition: '결정을 내리기에 충분한 수의 노드 집합. 두 정족수는 항상 겹칩니다.',
  },
  leader: { term: '리더(leader)', definition: '명령의 순서를 정하는 노드.' },
  follower: { term: '팔로워(follower)', definition: '리더의 로그를 복제하는 노드.' },
  heartbeat: { term: '하트비트(heartbeat)', definition: '송신자가 동작 중임을 알리는 주기적인 메시지.' },
  logEntry: {
    term: '로그 엔트리(log entry)',
    definition: '로그의 한 인덱스에 놓인 명령. 로그는 모든 노드가 같은 순서로 복제하는 명령 목록입니다.',
  },
  commit: {
    term: '커밋(commit)',
    definition: '엔트리가 더는 사라질 수 없게 되어 노드가 적용해도 되는 시점.',
  },
  stateMachine: {
    term: '상태 머신(state machine)',
    definition: '노드가 커밋된 명령을 로그 순서대로 적용하는 데이터.',
  },
  partition: {
    term: '네트워크 파티션(network partition)',
    definition: '동작 중인 노드 그룹들이 서로 통신하지 못하는 장애.',
  },
  agreement: {
    term: '일치성(agreement)',
    definition:
      '정상 노드들이 서로 다른 결정을 내리지 않는다는 성질. Raft와 Paxos에서는 결정한 뒤 다운된 노드도 포함합니다. 브로드캐스트에서는 한 정상 노드에 전달된 메시지가 모든 정상 노드에 전달된다는 뜻입니다.',
  },

  // Broadcast
  deliver: { term: '전달(deliver)', definition: '수신한 메시지를 애플리케이션에 넘기는 것.' },
  bestEffortBroadcast: {
    term: '최선 노력 브로드캐스트(best-effort broadcast)',
    definition: '송신자가 정상일 때만 모든 정상 노드에 전달됨을 보장하는 브로드캐스트.',
  },
  reliableBroadcast: {
    term: '신뢰성 브로드캐스트(reliable broadcast)',
    definition:
      '송신자가 다운되더라도 정상 노드 모두에 전달되거나 어느 정상 노드에도 전달되지 않는 브로드캐스트. 송신자가 정상이면 반드시 전달됩니다.',
  },
  atomicBroadcast: {
    term: '원자적 브로드캐스트(atomic broadcast)',
    definition: '전체 순서까지 보장하는 신뢰성 브로드캐스트. 전체 순서 브로드캐스트라고도 합니다.',
  },
  totalOrder: {
    term: '전체 순서(total order)',
    definition: '모든 정상 노드에 메시지가 같은 순서로 전달된다는 성질.',
  },
  failureDetector: {
    term: '장애 감지기(failure detector)',
    definition: '다운이 의심되는 노드를 알려 주는 구성 요소.',
  },
  eventuallyPerfect: {
    term: '언젠가는 정확해지는 장애 감지기(eventually perfect, ◇P)',
    definition:
      '다운된 노드는 결국 모두 의심하고(completeness), 정상 노드는 언젠가부터 의심하지 않는(accuracy) 장애 감지기. 언젠가부터 지연에 상한이 있으면, 오판할 때마다 타임아웃을 늘려 구현할 수 있습니다.',
  },
  gossip: {
    term: '가십(gossip)',
    definition:
      '각 노드가 다른 노드 몇 개에 메시지를 중계하는 브로드캐스트. 에피데믹(epidemic) 브로드캐스트라고도 합니다.',
  },
  fanOut: { term: '팬아웃(fan-out)', definition: '노드 하나가 메시지를 중계하는 대상 노드의 수.' },
  antiEntropy: {
    term: '안티 엔트로피(anti-entropy)',
    definition: '두 노드가 주기적으로 가진 메시지를 비교해 서로 빠진 것을 채워 주는 절차.',
  },
  fifoOrder: {
    term: 'FIFO 순서(FIFO order)',
    definition: '선입선출. 한 송신자의 메시지는 어느 노드에서나 보낸 순서대로 전달된다는 성질.',
  },
  causalOrder: {
    term: '인과 순서(causal order)',
    definition: '송신자가 앞서 보냈거나 전달받은 메시지가 모두 전달된 뒤에야 새 메시지가 전달된다는 성질.',
  },
  spanningTree: {
    term: '신장 트리(spanning tree)',
    definition: '모든 노드를 연결하되 어느 두 노드 사이에도 경로가 하나뿐인 링크의 집합.',
  },

  // Raft
  term: { term: '임기(term)', definition: '리더가 최대 하나인 기간의 번호. 선거마다 새 임기가 시작됩니다.' },
  candidate: { term: '후보(candidate)', definition: '리더가 되려고 투표를 요청하는 노드.' },
  electionTimeout: {
    term: '선거 타임아웃(election timeout)',
    definition: '팔로워가 후보가 되기 전에 리더를 기다리는 시간. 노드 둘레의 링이 남은 시간입니다.',
  },
  electionRestriction: {
    term: '선거 제한(election restriction)',
    definition:
      '로그가 자기보다 뒤처지지 않은 후보에게만 투표한다는 규칙. 마지막 엔트리의 임기가 높은 쪽이 더 최신이고, 임기가 같으면 긴 쪽이 더 최신입니다.',
  },
  splitVote: {
    term: '표 분산(split vote)',
    definition: '표가 갈려서 어느 후보도 과반수를 얻지 못한 선거.',
  },
  appendEntries: {
    term: 'AppendEntries',
    definition: 'Raft 리더가 엔트리를 복제할 때 보내는 메시지. 엔트리가 없으면 하트비트입니다.',
  },
  commitIndex: {
    term: '커밋 인덱스(commit index)',
    definition: '노드가 커밋되었다고 알고 있는 가장 큰 로그 인덱스.',
  },
  noOp: {
    term: 'no-op 엔트리',
    definition: '명령이 없는 로그 엔트리. 적용해도 아무것도 바뀌지 않습니다.',
  },
  clientSession: {
    term: '클라이언트 세션(client session)',
    definition:
      '상태 머신이 클라이언트마다 두는 기록. 그 클라이언트가 최근에 보낸 명령의 결과가 들어 있습니다.',
  },
  persistentState: {
    term: '영속 상태(persistent state)',
    definition: '다운되어도 남도록, 노드가 메시지에 응답하기 전에 디스크에 쓰는 상태.',
  },
  idempotent: {
    term: '멱등(idempotent)',
    definition: '한 번 처리하든 여러 번 처리하든 결과가 같은 성질.',
  },

  // Paxos and Multi-Paxos
  proposer: { term: '제안자(proposer)', definition: '값이 선택되도록 제안하는 노드.' },
  acceptor: {
    term: '수락자(acceptor)',
    definition: '제안에 투표하는 노드. 약속한 번호와 마지막으로 수락한 제안을 디스크에 저장합니다.',
  },
  learner: { term: '학습자(learner)', definition: '어떤 값이 선택되었는지 알아내는 노드.' },
  proposalNumber: {
    term: '제안 번호(proposal number, ballot)',
    definition:
      '값을 선택하려는 시도마다 붙는 번호. 제안자끼리 겹치지 않습니다. 노드가 5개면 첫 노드는 1, 6, 11을, 둘째 노드는 2, 7, 12를 씁니다.',
  },
  promise: {
    term: '약속(promise)',
    definition:
      'Prepare에 대한 수락자의 응답. 앞으로 더 작은 제안 번호는 거절하겠다는 뜻이며, 마지막으로 수락한 제안이 함께 담깁니다.',
  },
  chosen: {
    term: '선택(chosen)',
    definition: '수락자의 과반수가 같은 제안 번호로 수락한 값은 선택된 것입니다.',
  },
  livelock: {
    term: '라이브락(livelock)',
    definition: '노드들이 계속 동작하는데도 진전이 없는 상태. Paxos에서는 duelling proposers라고도 합니다.',
  },
  backoff: {
    term: '백오프(backoff)',
    definition: '재시도하기 전에 기다리는 것. 보통 무작위 시간을 기다리며, 실패할수록 그 범위를 늘립니다.',
  },
  slot: { term: '슬롯(slot)', definition: '로그의 한 자리. Multi-Paxos는 슬롯마다 값을 하나씩 선택합니다.' },
  roundTrip: {
    term: '왕복(round trip)',
    definition: '요청과 그 응답. 여러 노드에 동시에 보낸 요청은 왕복 한 번으로 셉니다.',
  },
  lease: {
    term: '리스(lease)',
    definition: '리더가 정해진 시간 동안 다른 노드에 확인하지 않고 읽기에 응답할 수 있는 권한.',
  },
  clockDrift: {
    term: '시계 드리프트(clock drift)',
    definition:
      '시계마다 가는 속도가 다른 현상. 그 결과로 벌어진 시각의 차이는 시계 오차(clock skew)라고 합니다.',
  },
  staleRead: {
    term: '오래된 읽기(stale read)',
    definition: '읽기가 시작되기 전에 완료된 쓰기를 반영하지 못한 읽기.',
  },

  // ZAB
  epoch: { term: '에포크(epoch)', definition: 'ZAB에서 리더가 최대 하나인 기간의 번호.' },
  znode: { term: 'znode', definition: 'ZooKeeper 트리의 키. 경로와 값이 있고 자식을 가질 수 있습니다.' },
  zxid: {
    term: 'zxid',
    definition:
      '트랜잭션의 ID. (에포크, 카운터)로 표시하며, 에포크를 먼저 비교하고 같으면 카운터를 비교합니다.',
  },
  history: {
    term: '히스토리(history)',
    definition: 'ZAB에서 노드의 로그를 부르는 이름. 수락한 트랜잭션이 zxid 순서로 들어 있습니다.',
  },
  pipelining: {
    term: '파이프라이닝(pipelining)',
    definition: '앞선 제안의 ACK를 기다리지 않고 다음 제안을 보내는 것.',
  },
  primaryOrder: {
    term: '프라이머리 순서(primary order)',
    definition:
      '각 리더의 트랜잭션이 제안된 순서대로, 중간에 빠지는 것 없이, 이전 에포크의 트랜잭션보다 나중에 전달된다는 ZAB의 보장. 마지막 제안들은 끝내 전달되지 않을 수 있습니다.',
  },
  prospectiveLeader: {
    term: '예비 리더(prospective leader)',
    definition: '선출되었지만 아직 디스커버리와 동기화를 마치지 않은 노드.',
  },
  discovery: {
    term: '디스커버리(discovery)',
    definition:
      '정족수가 새 에포크를 수락하고 히스토리를 보고하는 ZAB의 1단계. 논문의 CEPOCH, NEWEPOCH, ACK-E를 ZooKeeper에서는 FOLLOWERINFO, LEADERINFO, ACKEPOCH라고 부릅니다.',
  },
  synchronization: {
    term: '동기화(synchronization)',
    definition: '정족수가 새 에포크의 시작 히스토리를 받아들이는 ZAB의 2단계.',
  },
  diff: { term: 'DIFF', definition: '빠진 트랜잭션을 이어서 보내겠다고 팔로워에게 알리는 메시지.' },
  trunc: { term: 'TRUNC', definition: '지정한 zxid 뒤의 트랜잭션을 팔로워가 삭제하게 하는 메시지.' },

  // PBFT
  byzantine: {
    term: '비잔틴 노드(Byzantine node)',
    definition: '모순된 메시지를 보내는 등 어떤 식으로든 프로토콜을 벗어나는 노드.',
  },
  primary: { term: '프라이머리(primary)', definition: 'PBFT의 리더. 요청에 순번을 매기는 레플리카입니다.' },
  backup: {
    term: '백업(backup)',
    definition: '프라이머리가 아닌 레플리카. 프라이머리가 정한 순서를 검증하고 투표합니다.',
  },
  view: {
    term: '뷰(view)',
    definition: 'PBFT에서 프라이머리 하나가 재임하는 기간의 번호. 0부터 시작합니다.',
  },
  sequenceNumber: {
    term: '순번(sequence number)',
    definition: '요청 또는 요청을 묶은 배치가 실행되는 차례.',
  },
  prepared: {
    term: 'prepared',
    definition:
      '레플리카가 PRE-PREPARE와, 서로 다른 백업이 보낸 일치하는 PREPARE 2f개를 가진 상태. 비잔틴 노드가 f개 이하이면 같은 뷰의 같은 순번에서 다른 요청은 이 상태가 될 수 없습니다.',
  },
  viewChange: {
    term: '뷰 변경(view change)',
    definition: 'PBFT에서 프라이머리를 교체하는 절차. 커밋되었을 수 있는 요청은 모두 새 뷰로 이어집니다.',
  },
  equivocation: {
    term: '모순된 메시지 보내기(equivocation)',
    definition: '노드마다 서로 모순되는 메시지를 보내는 것.',
  },
  collusion: { term: '공모(collusion)', definition: '여러 비잔틴 노드가 서로 짜고 하는 공격.' },
};
