export { mutateBytes, randomBytes } from './bytes.js';
export { fuzzBytes } from './inputs.js';
export { isValidationError } from './refusal.js';
export { mutateValue, countValues } from './values.js';
