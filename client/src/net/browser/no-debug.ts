/**
 * A no-op replacement for the `debug` package, which saves 2 KB. simple-peer logs through that package, and
 * so does socket.io in development builds. `client/vite.config.ts` sets up the alias.
 */
const noDebug = () => () => undefined;

// Support both `import` and `require`.
export { noDebug as default, noDebug as 'module.exports' };
