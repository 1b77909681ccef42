export { formatScenarioStep } from './format.js';
export { parseScenarioStep } from './parse-step.js';
export { runScenario, type ScenarioResult, ScenarioRunner } from './runner.js';
export {
  describeTranscriptDifference,
  formatScenarioFile,
  parseScenarioFile,
  type ScenarioFileStep,
  updateExpectedOutput,
} from './script.js';
export * from './steps.js';
export { ScenarioError } from './tokenizer.js';
