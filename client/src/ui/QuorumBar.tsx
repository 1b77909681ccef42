import './styles/quorum-bar.css';

/** A progress bar with `of` segments, of which the first `count` are filled. */
export function QuorumBar(props: { readonly count: number; readonly of: number }) {
  return (
    <span class="quorum-bar">
      {Array.from({ length: props.of }, (_, i) => (
        <i key={i} class={i < props.count ? 'filled' : ''} />
      ))}
    </span>
  );
}
