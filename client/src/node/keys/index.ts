export { deriveNodeId, encodeBase32 } from '@quorate/shared/wire';
export {
  generateKeys,
  generateKeysWithRawSeed,
  type StoredKeys,
  signWithKeys,
  verifySignature,
} from './keys.js';
