import { quorateVersion } from '../src/core/index.js';
import { program } from './grader-program.js';

await program.version(quorateVersion).parseAsync();
