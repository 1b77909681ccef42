/** Renders text in which backticks enclose code. It interprets nothing else, so the text may be untrusted. */
export function TextWithCode({ text }: { readonly text: string }) {
  return <>{text.split(/`([^`]*)`/).map((part, i) => (i % 2 === 0 ? part : <code key={i}>{part}</code>))}</>;
}
