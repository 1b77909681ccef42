export { mutateBytes, randomBytes } from './bytes.js';
export { generateMalformedBytes } from './inputs.js';
export { isValidationError } from './validation-error.js';
export { mutateValue } from './values.js';
