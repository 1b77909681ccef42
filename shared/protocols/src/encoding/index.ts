export * from './preview.js';
export * from './validate-structure.js';
export * from './value.js';
export * from './wire-error.js';
