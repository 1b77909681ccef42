export { base32, nodeIdOf } from '@quorate/shared/wire';
export { generateKeys, generateSeedKeys, type StoredKeys, signWith, verify } from './keys.js';
