import type { planFileText } from './text.js';

export const planFile: typeof planFileText.value = {
  exampleTitle: '내 수업',
  exampleQuestion: '노드가 몇 개까지 다운되어도 동작할까요?',
  exampleScenario: '노드가 5개인 Raft 클러스터가 있습니다.',
  exampleReply: '남은 3개가 여전히 과반수입니다.',
  instructions: `## 제목 하나가 레슨, 그룹 레슨, 실습, 설문 하나입니다. 순서를 바꾸거나 복사하거나 지워도 됩니다.
### 제목은 그 장면에서 프로젝터에 나오는 문장입니다. 제목과 그 아래 설명을 고치세요.
지우거나 그대로 둔 문구는 평소처럼 학생마다 자기 언어로 나옵니다.
고친 문구는 모든 학생에게 보입니다. 번역하려면 그 장면을 “### Step 3: …” 같은 영어 제목으로 한 번 더 적으세요.
중괄호 안의 이름은 실행 중의 값으로 바뀌고 조사도 맞춰집니다. [x]는 정답입니다. 강조와 이런 주석은 표시되지 않습니다.
설문의 선택지 위 문단은 질문과 함께, 선택지 아래 들여 쓴 해설은 정답을 공개할 때 학생에게 보입니다.`,
  groupLab: '그룹 실습',
  tooLarge: (kib, lines) => `계획은 ${kib} KiB, ${lines}행까지 쓸 수 있습니다. 파일을 나누세요.`,
  notText: '파일을 UTF-8 인코딩의 일반 텍스트로 저장하세요.',
  empty: '쓸 수 있는 항목이 없습니다. “## 레슨: 리더 선출” 같은 제목을 추가하세요.',
  tooManyItems: (max) => `항목은 ${max}개까지 쓸 수 있습니다. 나머지는 다른 파일로 옮기세요.`,
  tooDeep: '너무 깊이 중첩된 행입니다. 들여쓰기를 없애세요.',
  tooManyQuotes: '인용한 행이 너무 많습니다. 이 행의 “>” 기호를 지우세요.',
  tooLong: (max) => `${max}자 이내로 줄이세요.`,
  notAllowed: 'HTML, 이미지, 코드 블록은 쓸 수 없습니다. 들여쓰기 없이 일반 텍스트로 적으세요.',
  rawFormula: '수식은 조판되지 않아 달러 기호가 그대로 보입니다. 2f + 1처럼 일반 텍스트로 적으세요.',
  brokenComment: '주석은 “<!-- 메모 -->”처럼 양 끝에 하이픈을 두 개씩 적으세요.',
  joinedToChoice: '이 행은 바로 위 선택지나 해설에 이어 붙습니다. 앞에 빈 행을 넣으세요.',
  ignoredUntil: (line) => `${line}행까지는 무시됩니다.`,
  unknownKind: '제목을 “## 레슨:”, “## 그룹 레슨:”, “## 실습:”, “## 설문:” 중 하나로 시작하세요.',
  challengesRemoved: '도전 과제는 없어졌습니다. “## 실습:”이나 “## 레슨:”으로 바꾸거나 퀴즈를 숙제로 내세요.',
  unknownName: (name, heading) => `“${name}” 항목은 없습니다. 혹시 “${heading}”인가요?`,
  misplaced:
    '여기서는 쓰이지 않습니다. 장면은 “## 레슨: …” 아래에, 직접 만든 질문의 선택지는 “## 설문: …” 아래에 적으세요.',
  unknownStep: (count) =>
    `이 레슨의 장면은 1번부터 ${count}번까지입니다. “### 장면 1: 제목 문장”처럼 적으세요.`,
  repeated: '이 장면의 같은 부분이 위에 이미 있습니다. 하나만 남기세요.',
  notInStep: '장면에는 인용문을 쓸 수 없습니다. 문단으로 적으세요.',
  unknownFact: (name, nearest, all) =>
    `이 장면에는 ${name} 값이 없습니다. 혹시 ${nearest}인가요? 쓸 수 있는 값: ${all}`,
  noFacts: (name) => `여기에는 자리 표시자를 쓸 수 없습니다. ${name} 대신 내용을 직접 적으세요.`,
  unknownTerm: (name, nearest) =>
    `링크는 용어집으로만 걸 수 있는데 “${name}” 용어는 없습니다. 혹시 “${nearest}”인가요?`,
  noLinks: '링크는 장면의 설명 문단에만 쓸 수 있습니다. 링크를 지우세요.',
  noQuestion: '질문이 없는 장면입니다. 직접 질문하려면 레슨 뒤에 “## 설문: …” 항목을 추가하세요.',
  fixedChoices: (count, right) =>
    `정답은 실행 결과로 정해집니다. 선택지 ${count}개의 순서를 유지하고 ${right}번째에 [x]를 표시하세요.`,
  tooMuchWording: '이 레슨에서 바꾼 문구가 너무 많습니다. 일부 장면을 줄이세요.',
  pollQuestion: '“## 설문: 질문”처럼 제목에 질문을 적으세요.',
  pollChoices: (max) =>
    `선택지는 2~${max}개여야 합니다. 선택지는 “- [ ] 내용”, 정답은 “- [x] 내용”으로 적으세요.`,
  pollAnswers: '정답은 하나만 표시할 수 있습니다. 이 [x]를 지우세요.',
  nestedChoice: '선택지 아래에 다른 선택지를 둘 수 없습니다. 이 행의 들여쓰기를 없애세요.',
};
