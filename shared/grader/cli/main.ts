import { quorateVersion } from '@quorate/runtime/util';
import { program } from './program.js';

await program.version(quorateVersion).parseAsync();
