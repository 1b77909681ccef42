export { formatScriptStep } from './format.js';
export { parseScriptStep } from './parse-step.js';
export { runScript, type ScriptResult, ScriptRunner } from './runner.js';
export {
  describeTranscriptDifference,
  formatScriptFile,
  parseScriptFile,
  updateExpectedOutput,
} from './script.js';
export * from './steps.js';
export { ScriptError } from './tokenizer.js';
