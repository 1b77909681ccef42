import { program } from './simulator-program.js';

await program.parseAsync();
