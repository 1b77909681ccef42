import './styles/diagram.css';
import './styles/byzantine-marks.css';

/**
 * Marks a Byzantine node's disc with a jagged ring and stripes, so that it is recognisable without colour.
 */
export function ByzantineNodeMarks(props: { readonly disc: number }) {
  return (
    <>
      <path class="byzantine-stripes" d={stripes(props.disc)} />
      <path class="byzantine-ring" d={jagged(22, props.disc * 1.26, props.disc * 1.38)} />
    </>
  );
}

/** A small jagged ring that marks a Byzantine node in a line of text. */
export function ByzantineIcon() {
  return (
    <svg class="mark" viewBox="-12 -12 24 24" aria-hidden="true">
      <path class="byzantine-ring" d={jagged(9, 7, 11)} />
    </svg>
  );
}

/** Returns the SVG path of a star with `points` points between the inner and outer radius. */
function jagged(points: number, inner: number, outer: number): string {
  const corners = Array.from({ length: points * 2 }, (_, i) => {
    const radius = i % 2 === 0 ? outer : inner;
    const angle = (Math.PI * i) / points;
    return `${(radius * Math.sin(angle)).toFixed(2)} ${(-radius * Math.cos(angle)).toFixed(2)}`;
  });
  return `M${corners.join('L')}Z`;
}

/** Returns the SVG path of diagonal stripes inside a circle. */
function stripes(radius: number): string {
  const lines: string[] = [];
  for (const share of [-0.84, -0.56, -0.28, 0, 0.28, 0.56, 0.84]) {
    const half = radius * Math.sqrt(1 - share * share) * Math.SQRT1_2;
    const at = radius * share * Math.SQRT1_2;
    lines.push(
      `M${(at - half).toFixed(2)} ${(at + half).toFixed(2)}L${(at + half).toFixed(2)} ${(at - half).toFixed(2)}`,
    );
  }
  return lines.join('');
}
