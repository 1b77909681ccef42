export {
  type ChosenValue,
  type ClusterSpec,
  type DriverAction,
  type DriverAnswer,
  DriverError,
  type HeldMessage,
  type Link,
  type MessageFilter,
  type NodeView,
  type ScenarioDriver,
  type ScenarioViolation,
  type TimedEvent,
} from './driver.js';
export { formatStep } from './format.js';
export { parseStep } from './parse-step.js';
export { runScenario, type ScenarioResult, ScenarioRunner, type StepResult } from './runner.js';
export {
  describeDifference,
  formatScript,
  parseScript,
  rewriteScript,
  type ScriptStep,
} from './script.js';
export * from './steps.js';
export { ScenarioError } from './tokenizer.js';
