import { program } from './program.js';
import { readVersion } from './version.js';

await program.version(readVersion()).parseAsync();
