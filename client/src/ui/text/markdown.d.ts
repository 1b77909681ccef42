/** A Markdown file that `client/prose` has compiled. Its translations have the same `id`. */
declare module '*/en.md' {
  const prose: { readonly id: string; readonly content: object };
  export default prose;
}
