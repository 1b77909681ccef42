export { mutateBytes, randomBytes } from './bytes.js';
export { generateMalformedBytes } from './inputs.js';
export { isValidationError } from './validation-error.js';
export { countNestedValues, mutateValue } from './values.js';
