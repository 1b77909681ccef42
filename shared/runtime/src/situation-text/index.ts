export { type SituationPresetId, situationPresets } from './presets.js';
export { formatProblem, type ProblemSentences, type SituationProblem } from './problems.js';
export { readSituation, type SituationReading } from './read.js';
export { replaceRuleLines } from './replace-rule-lines.js';
export { describeProblem, englishProblemSentences } from './sentences.js';
export { writeSituation } from './write.js';
