export { mutateBytes, randomBytes } from './bytes.js';
export { fuzzBytes } from './inputs.js';
export { isValidationError } from './validation-error.js';
export { countValues, mutateValue } from './values.js';
