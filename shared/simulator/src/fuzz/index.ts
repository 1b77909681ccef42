export { generateMalformedBytes, isValidationError, mutateBytes, randomBytes } from './inputs.js';
export { mutateValue } from './values.js';
