/* The part of the node worker that runs a user's program. It is a separate script, which is loaded on demand. */

export { createCustomProtocol } from '@quorate/grader/programs';
export { compileEngine } from '@quorate/grader/sdk';
