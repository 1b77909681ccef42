import type { rulesText } from './text.js';

const formatSizes = ([first, second]: readonly number[], nodes: number): string =>
  second === undefined ? `${nodes}개 중 ${first}개` : `${nodes}개 중 1단계 ${first}개, 2단계 ${second}개`;

const sayOff = (rules: readonly string[]): string =>
  `${rules.map((rule) => `“${rule}”`).join(', ')} 규칙이 꺼져 있습니다.`;

export const ruleChanges: typeof rulesText.value = {
  open: '규칙…',
  title: (protocol) => `${protocol}의 규칙`,
  intro: '규칙을 바꾼 다음, 안전성 위반을 일으켜 보세요.',
  on: '켜짐',
  off: '꺼짐',
  showMe: '반례 보기',
  showMeAbout: (topic) => `반례 보기: ${topic}`,
  quorum: {
    title: '정족수 크기',
    names: { quorumSize: '정족수 (q)', phase1QuorumSize: '1단계 (q1)', phase2QuorumSize: '2단계 (q2)' },
    nodes: '노드 수 (n)',
    standard: (size) => `기본값: ${size}`,
    of: (size, nodes) => `${nodes}개 중 ${size}개`,
    decrease: (name) => `줄이기: ${name}`,
    increase: (name) => `늘리기: ${name}`,
    atLimit: '더 바꿀 수 없습니다.',
    safe: '안전함',
    unsafe: '안전하지 않음',
    condition: (general, actual) => `안전 조건은 ${general}이고, 지금은 ${actual}입니다.`,
    byzantine: (nodes, f) => `노드 ${nodes}개 중 비잔틴 노드는 최대 f = ${f}개입니다.`,
    disjoint: '두 정족수가 전혀 겹치지 않을 수 있습니다.',
    onlyByzantine: '두 정족수가 비잔틴 노드에서만 겹칠 수 있습니다.',
    survives: (crashes, standard) =>
      `${crashes === 0 ? '노드가 하나만 다운되어도 클러스터가 멈춥니다' : `노드가 ${crashes}개까지 다운되어도 클러스터가 동작합니다`}${crashes === standard ? '' : `(기본 정족수는 ${standard}개까지 견딥니다)`}.`,
    fixesTable: (nodes) =>
      `정족수를 바꾸면 노드 수가 ${nodes}개로 고정됩니다. 나중에 들어온 사람은 클라이언트가 됩니다.`,
    fixesClass: (nodes) =>
      `모든 그룹이 노드 ${nodes}개로 실행합니다. 인원이 모자라면 예비 노드가 채우고, 남는 학생은 클라이언트가 됩니다.`,
  },
  disk: {
    name: '디스크 손실',
    statement:
      '프로토콜은 노드가 다운되어도 디스크는 남는다고 가정합니다. 이 가정을 깨려면 노드를 다운시킨 뒤 “빈 디스크로 재시작”을 선택하세요.',
  },
  start: '새로 시작',
  eraseAndStart: '지우고 시작',
  restore: '기본 규칙으로 복원',
  noRun: '규칙을 바꿀 수 있는 실행이 없습니다.',
  unchanged: '먼저 규칙을 바꾸세요.',
  locked: '선생님이 모든 그룹의 규칙을 잠갔습니다.',
  lockedInShort: '규칙 잠김',
  impossible: '그 규칙에서는 이 상황의 상태가 나올 수 없습니다. 먼저 상황을 편집하세요.',
  writeLines: '텍스트에 반영',
  back: '뒤로',
  lock: '그룹이 규칙을 바꾸지 못하게 잠그기',
  sendToTables: '모든 그룹에서 시작',
  erasesTables: '모든 그룹의 클러스터가 지워집니다.',
  changedBy: (name) => `${name} 님이 규칙을 바꾸고 새로 시작했습니다.`,
  restoredBy: (name) => `${name} 님이 기본 규칙으로 복원하고 새로 시작했습니다.`,
  notice: {
    rulesOff: (rules) => `안전하지 않음: ${sayOff(rules)}`,
    lostDisks: (names, count) => `${names ? names.join(', ') : `노드 ${count}개`}의 디스크 유실`,
    outsideModel: (loss) => `안전하지 않음: ${loss}은 장애 모델을 벗어납니다.`,
    withinTolerance: (loss, f) => `${loss}은 허용 장애 수 f = ${f}에 포함됩니다.`,
    beyondTolerance: (loss, f) => `안전하지 않음: ${loss}로 허용 장애 수(f = ${f})를 넘었습니다.`,
    unsafeQuorum: (sizes, nodes) => `안전하지 않은 정족수: ${formatSizes(sizes, nodes)}.`,
    safeQuorum: (sizes, nodes) => `바뀐 정족수: ${formatSizes(sizes, nodes)}(안전함).`,
  },
  cause: {
    several: '가능한 원인:',
    rulesOff: sayOff,
    quorum: (sizes, nodes) => `정족수가 ${formatSizes(sizes, nodes)}뿐입니다.`,
  },
};
