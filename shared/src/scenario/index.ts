export {
  type ChosenValue,
  type DriverAction,
  DriverError,
  type HeldMessage,
  type MessageFilter,
  type ObservableNodeState,
  type ScenarioClusterSpec,
  type ScenarioDriver,
  type ScenarioLink,
  type ScenarioRequestAnswer,
  type ScenarioViolation,
  type TimedTraceEvent,
} from './driver.js';
export { formatStep } from './format.js';
export { parseStep } from './parse-step.js';
export { runScenario, type ScenarioResult, ScenarioRunner, type StepResult } from './runner.js';
export {
  describeTranscriptDifference,
  formatScript,
  parseScript,
  rewriteScript,
  type ScriptStep,
} from './script.js';
export * from './steps.js';
export { ScenarioError } from './tokenizer.js';
