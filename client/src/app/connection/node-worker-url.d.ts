/**
 * A virtual module, provided by `client/vite.config.ts`, that exports the URL of the node worker's script.
 */
declare module 'node-worker-url' {
  const url: string;
  export default url;
}

/** A virtual module that exports the URL of the script that the node worker loads to run a user's program. */
declare module 'node-program-url' {
  const url: string;
  export default url;
}
