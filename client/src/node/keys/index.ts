export { deriveNodeId } from '@quorate/runtime/wire';
export {
  generateKeys,
  generateKeysWithRawSeed,
  type StoredKeys,
  signWithKeys,
  verifySignature,
} from './keys.js';
