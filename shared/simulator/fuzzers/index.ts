export { fuzzTargetNames, runFuzzTarget } from './targets.js';
