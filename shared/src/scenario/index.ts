export { formatStep } from './format.js';
export { parseStep } from './parse-step.js';
export { type ScenarioResult, ScenarioRunner, runScenario, type StepResult } from './play.js';
export {
  describeDifference,
  formatScript,
  parseScript,
  rewriteScript,
  type ScriptStep,
} from './script.js';
export {
  type DriverAction,
  type ChosenValue,
  type ClusterSpec,
  type ScenarioViolation,
  type MessageFilter,
  type HeldMessage,
  type Link,
  type NodeView,
  type TimedEvent,
  type ScenarioDriver,
  type DriverAnswer,
  DriverError,
} from './stage.js';
export * from './steps.js';
export { ScenarioError } from './words.js';
