/**
 * A virtual module, provided by `client/vite.config.ts`, that exports the URL of the node worker's script.
 */
declare module 'node-worker-url' {
  const url: string;
  export default url;
}
