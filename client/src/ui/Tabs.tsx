import './styles/tabs.css';

type Props<Id extends string> = {
  readonly label: string;
  readonly of: readonly (readonly [id: Id, text: string])[];
  readonly shown: Id;
  readonly show: (id: Id) => void;
};

/** A row of buttons that selects one of several views. */
export function Tabs<Id extends string>(props: Props<Id>) {
  return (
    <nav class="views" aria-label={props.label}>
      {props.of.map(([id, text]) => (
        <button
          key={id}
          type="button"
          aria-current={id === props.shown ? 'true' : undefined}
          onClick={() => props.show(id)}
        >
          {text}
        </button>
      ))}
    </nav>
  );
}
