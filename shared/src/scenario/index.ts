export {
  type ChosenValue,
  type HeldMessage,
  type MessageFilter,
  type ObservableNodeState,
  type ScenarioClusterSpec,
  type ScenarioDriver,
  type ScenarioDriverAction,
  ScenarioDriverError,
  type ScenarioLink,
  type ScenarioRequestAnswer,
  type ScenarioViolation,
  type TimedTraceEvent,
} from './driver.js';
export { formatScenarioStep } from './format.js';
export { parseScenarioStep } from './parse-step.js';
export { runScenario, type ScenarioResult, ScenarioRunner, type ScenarioStepResult } from './runner.js';
export {
  describeTranscriptDifference,
  formatScenarioFile,
  parseScenarioFile,
  type ScenarioFileStep,
  updateExpectedOutput,
} from './script.js';
export * from './steps.js';
export { ScenarioError } from './tokenizer.js';
