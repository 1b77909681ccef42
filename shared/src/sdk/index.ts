export type { Display, Node, ProtocolDefinition, Request, Tagged } from './api.js';
export { compileProgram } from './sandbox/compile.js';
export { compileEngine, type Engine, type EngineInstance } from './sandbox/engine.js';
export { Sandbox, type StartOptions } from './sandbox/sandbox.js';
export * from './step.js';
