import type { StepContext } from '../core/index.js';
import type { BestEffortMessage } from './messages.js';
import type { BestEffortState } from './state.js';

export type BestEffortStepContext = StepContext<BestEffortState, BestEffortMessage>;
