import './styles/tabs.css';

type Props<Id extends string> = {
  readonly label: string;
  readonly of: readonly (readonly [id: Id, text: string])[];
  readonly shown: Id;
  readonly show: (id: Id) => void;
  /** True if the tabs navigate between pages instead of between parts of one page. */
  readonly arePages?: boolean;
};

/** A row of buttons that selects one of several views. */
export function Tabs<Id extends string>(props: Props<Id>) {
  const current = props.arePages === true ? 'page' : 'true';
  return (
    <nav class="views" aria-label={props.label}>
      {props.of.map(([id, text]) => (
        <button
          key={id}
          type="button"
          aria-current={id === props.shown ? current : undefined}
          onClick={() => props.show(id)}
        >
          {text}
        </button>
      ))}
    </nav>
  );
}
