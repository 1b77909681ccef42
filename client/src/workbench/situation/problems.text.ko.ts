import { appendKoreanParticle as josa } from '../../ui/text/josa.js';
import type { situationProblemsText } from './problems.text.js';

const parts = { name: '이름은', value: '값은', question: '질문은', choice: '선택지는' } as const;

const topic = (text: string): string => josa(`“${text}”`, '은/는');
const listKnown = (known: readonly string[]): string =>
  known.length === 0 ? '고를 수 있는 것이 없습니다.' : `${known.join(', ')} 중에서 고르세요.`;
const both = ({ name, other, otherLine }: { name: string; other: string; otherLine: number }): string =>
  `${josa(name, '과/와')} ${otherLine}번째 줄의 ${josa(other, '은/는')}`;

export const situationProblems: typeof situationProblemsText.value = {
  textTooLong: ({ limit }) => `글이 너무 깁니다. 상황은 ${limit}자까지 쓸 수 있습니다.`,
  tooLong: ({ part, limit }) => `${parts[part]} ${limit}자까지 쓸 수 있습니다.`,
  tooManyEntries: ({ limit }) => `로그 하나에 엔트리를 ${limit}개까지 쓸 수 있습니다.`,
  tooManyChoices: ({ limit }) => `선택지는 ${limit}개까지 쓸 수 있습니다.`,
  tooFewNodes: ({ count, min }) =>
    count === 0
      ? '“S1: 1 1 2”처럼 노드마다 한 줄씩 쓰세요.'
      : `이 프로토콜에는 노드가 ${min}개 이상 필요합니다. 줄을 더 쓰거나, “nodes: ${min}” 줄로 빈 노드를 추가하세요.`,
  tooManyNodes: ({ max }) => `노드는 ${max}개까지 쓸 수 있습니다.`,
  outOfRange: ({ text, min, max }) => `${topic(text)} ${min}부터 ${max}까지의 정수여야 합니다.`,

  unclosed: ({ text }) => `${text} 기호가 닫히지 않았습니다.`,
  unexpected: ({ text }) => `${topic(text)} 이 자리에서 읽을 수 없습니다.`,
  notAnEntry: ({ text }) =>
    `${topic(text)} 로그 엔트리가 아닙니다. 2처럼 임기를 쓰거나, 2:tea처럼 값을 붙이세요.`,
  notANode: ({ text }) =>
    `${topic(text)} 노드도 설정도 아닙니다. 노드라면 이름 뒤에 콜론(:)을, 주석이라면 앞에 #을 붙이세요.`,
  missingName: () => '“S1: 1 1 2”처럼 노드의 이름으로 줄을 시작하세요.',
  missingNumber: ({ text }) => `“${text}” 뒤에는 숫자 하나가 와야 합니다.`,
  repeated: ({ text }) => `${josa(`“${text}”`, '이/가')} 두 번 나옵니다.`,
  duplicateName: ({ name, otherLine }) => `${otherLine}번째 줄에 이미 ${name} 노드가 있습니다.`,
  unknownNode: ({ name }) => `이름이 ${name}인 노드가 없습니다.`,
  wrongNodeCount: ({ count, listed }) =>
    `이 줄에는 노드가 ${count}개라고 되어 있지만, 적힌 노드는 ${listed}개입니다.`,
  unknownProtocol: ({ text, known }) => `${topic(text)} 없는 프로토콜입니다. ${listKnown(known)}`,
  unknownRule: ({ text, known }) =>
    `${topic(text)} 이 프로토콜에서 끌 수 있는 규칙이 아닙니다. ${listKnown(known)}`,
  unknownStrategy: ({ text, known }) =>
    `${topic(text)} 이 프로토콜에 없는 비잔틴 행동입니다. ${listKnown(known)}`,
  fixedQuorum: ({ text, protocol }) =>
    `${topic(text)} “protocol: ${protocol}”에서 정할 수 없습니다. Raft와 PBFT에서는 “정족수”를, Paxos에서는 “q1”과 “q2”도 정할 수 있습니다.`,
  quorumSize: ({ size, nodes }) =>
    `노드가 ${nodes}개이면 정족수는 ${size}개일 수 없습니다. 1부터 ${nodes}까지의 수를 적으세요.`,
  invalidPartition: () => '“partition: S1 S2 | S3”처럼 모든 노드를 어느 한쪽에만 넣으세요.',
  firstIndex: ({ index }) =>
    `로그는 인덱스 ${josa(`${index}`, '이/가')} 아니라 1에서 시작합니다. 앞의 엔트리를 채우거나 번호를 1부터 매기세요.`,
  unalignedRow: () => '어느 값이 어느 열인지 알 수 없습니다. 칸을 탭이나 |로 나누거나, 빈칸에 -를 쓰세요.',
  missingEntry: ({ index }) =>
    `${index}번 엔트리가 없는데 그 뒤에 엔트리가 있습니다. 로그에는 빈칸이 생기지 않습니다.`,
  ambiguousPairs: ({ text }) =>
    `“${text}”에서 어느 숫자가 임기인지 알 수 없습니다. 1 1 2처럼 임기만 쓰고, 숫자인 값은 2:"5"처럼 따옴표로 묶으세요. zxid라면 “protocol: zab” 줄을 추가하세요.`,
  ambiguousDigits: ({ text }) =>
    `${josa(`“${text}”`, '이/가')} 임기 하나인지 여러 개인지 알 수 없습니다. 임기 사이를 띄우거나, 엔트리 하나라면 [${text}]처럼 쓰세요.`,
  ambiguousHeading: ({ text }) =>
    `${josa(`“${text}”`, '이/가')} 제목인지 노드인지 알 수 없습니다. 제목이라면 앞에 #을 붙이고, 빈 노드라면 이름 뒤에 “없음”이라고 쓰세요.`,
  notAZxid: ({ text }) =>
    `${topic(text)} zxid가 아닙니다. 1.1 1.2 2.1처럼 에포크와 1부터 세는 카운터를 쓰세요.`,
  incompleteProposal: () => '수락한 제안에는 “accepted 3 pizza”처럼 제안 번호와 값이 모두 필요합니다.',
  mixedBallots: () => '제안 번호는 모두 정수로 쓰거나, 모두 라운드.서버(서버는 0~9) 형식으로 쓰세요.',

  leader: () => '상황은 리더와 후보 없이 시작합니다. 역할을 지우고 시작한 뒤, 그 노드를 타임아웃시키세요.',
  volatileState: ({ text }) =>
    `${topic(text)} 디스크에 저장되지 않아 입력할 수 없습니다. 지워도 노드가 실행 중에 다시 알아냅니다.`,
  foreignState: ({ text, protocol }) => `${topic(text)} “protocol: ${protocol}”의 노드에 없는 상태입니다.`,
  untypableState: ({ protocol }) =>
    `“protocol: ${protocol}”에서는 노드와 장애만 쓸 수 있습니다. 상태는 Raft, Paxos, ZAB에서 입력할 수 있습니다.`,
  certificates: () => 'PBFT의 상태는 서명된 인증서라서 입력할 수 없습니다. 노드와 장애만 쓰세요.',

  decreasingTerms: ({ index, term, previous }) =>
    `${index}번 엔트리의 임기(${term})가 앞 엔트리의 임기(${previous})보다 낮습니다. 로그에서 임기는 줄어들지 않습니다.`,
  termBelowLog: ({ term, lastTerm }) =>
    `이 노드의 임기는 ${term}인데 임기 ${lastTerm}의 엔트리가 있습니다. 노드는 엔트리를 저장하기 전에 자기 임기부터 올립니다.`,
  logMatching: (problem) =>
    `${both(problem)} ${problem.index}번 엔트리의 임기(${problem.term})가 같은데 ${problem.differsAt}번 엔트리가 다릅니다. 로그 일치(Log Matching)에 따르면 그 앞의 엔트리는 모두 같아야 합니다.`,
  twoLeaders: (problem) =>
    `${both(problem)} 둘 다 임기 ${problem.term}의 엔트리가 있는데 ${problem.differsAt}번 엔트리가 다릅니다. 한 임기의 리더는 하나이고, 로그 일치(Log Matching)에 따라 두 로그 모두 그 리더의 로그와 같아야 합니다.`,
  untypableValues: (problem) =>
    `${both(problem)} 임기 ${problem.term}의 ${problem.index}번 엔트리 값이 서로 다릅니다. 이 규칙에서는 가능하지만 입력할 수는 없습니다. 그 전 상황에서 시작해 두 리더를 모두 뽑아 보세요.`,
  twoValues: (problem) =>
    `${both(problem)} 임기 ${problem.term}의 ${problem.index}번 엔트리 값이 서로 다릅니다. 로그 일치(Log Matching)에 따르면 인덱스와 임기가 같은 엔트리는 값도 같습니다.`,
  termWithoutMajority: ({ term, count, needed }) =>
    `임기 ${term}의 엔트리가 있으니 정족수인 노드 ${needed}개가 그 리더를 뽑았어야 합니다. 그런데 그 임기에 이른 노드가 ${count}개뿐입니다.`,
  termWithoutVotes: ({ term }) =>
    `임기 ${term}의 엔트리가 있으니 리더가 있었어야 합니다. 그런데 적힌 투표로는 그 임기에 정족수를 얻은 노드가 없습니다.`,
  electionRestriction: ({ term }) =>
    `임기 ${term}의 리더는 뽑힐 수 없었습니다. 로그가 더 최신인 노드가 많아서 선거 제한(election restriction)에 걸립니다.`,
  voteWithoutTerm: () => '임기 0에는 투표가 없습니다. “term 1”처럼 투표한 임기를 쓰세요.',
  voteWithoutCandidate: ({ name, other, otherLine, term }) =>
    `${josa(name, '은/는')} 임기 ${term}에 ${other}에게 투표했지만, ${otherLine}번째 줄을 보면 ${josa(other, '은/는')} 그때 후보가 아니었습니다. 후보는 먼저 임기를 올리고 자신에게 투표합니다.`,

  acceptedAbovePromised: ({ ballot, promised }) =>
    `수락한 제안 번호(${ballot})가 약속한 번호(${promised})보다 높습니다. 제안을 수락하면 약속도 그 번호까지 올라갑니다.`,
  twoProposals: (problem) =>
    `${both(problem)} ${problem.ballot}번 제안에서 서로 다른 값을 수락했습니다. 제안 번호 하나에는 값이 하나뿐입니다.`,
  ballotWithoutMajority: ({ ballot, count, needed }) =>
    `${ballot}번 제안이 수락되었으니 정족수인 노드 ${needed}개가 먼저 약속했어야 합니다. 그런데 ${ballot}번 이상을 약속한 노드가 ${count}개뿐입니다.`,
  valueNotAdopted: ({ ballot, earlier, value }) =>
    `${ballot}번 제안의 값은 “${value}”일 수밖에 없습니다. ${earlier}번보다 높은 번호를 약속한 어느 정족수에나 ${earlier}번 제안을 수락한 노드가 있고, 제안자는 번호가 가장 높은 수락된 값을 이어받습니다.`,

  zxidOrder: ({ zxid, previous }) =>
    `${previous} 다음에 ${josa(zxid, '이/가')} 옵니다. 히스토리에서 zxid는 항상 커집니다.`,
  zxidGap: ({ zxid, previous }) =>
    `${previous} 다음에 ${josa(zxid, '이/가')} 옵니다. 팔로워는 한 에포크의 트랜잭션을 빠짐없이 순서대로 받습니다.`,
  epochAboveAccepted: ({ epoch, acceptedEpoch }) =>
    `이 노드는 에포크 ${epoch}에 참여했는데 acceptedEpoch가 ${acceptedEpoch}입니다. 노드는 에포크를 먼저 수락한 뒤에 참여합니다.`,
  twoHistories: (problem) =>
    `${both(problem)} 둘 다 에포크 ${problem.epoch}에 참여했는데 그 앞의 히스토리가 다릅니다. 한 에포크의 리더는 하나이고, 팔로워는 먼저 그 리더의 히스토리를 받습니다.`,
  twoTransactions: (problem) =>
    `${both(problem)} ${problem.zxid}의 값이 서로 다릅니다. zxid 하나는 트랜잭션 하나를 가리킵니다.`,
  epochWithoutMajority: ({ epoch, count, needed }) =>
    `에포크 ${josa(`${epoch}`, '이/가')} 시작되었으니 정족수인 노드 ${needed}개가 수락했어야 합니다. 그런데 acceptedEpoch가 ${epoch} 이상인 노드가 ${count}개뿐입니다.`,
  epochNotSynchronized: ({ epoch, count, needed }) =>
    `에포크 ${epoch}의 트랜잭션이 있으니 정족수인 노드 ${needed}개가 먼저 리더의 히스토리를 받았어야 합니다. 그런데 그랬을 수 있는 노드가 ${count}개뿐입니다.`,
  staleHistory: ({ epoch }) =>
    `에포크 ${josa(`${epoch}`, '은/는')} 이 히스토리로 시작할 수 없습니다. 그 에포크를 수락한 어느 정족수에나 더 최신인 히스토리가 있고, 리더는 가장 최신인 것에서 시작합니다.`,
};
