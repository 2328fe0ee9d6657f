type Props<Id extends string> = {
  label: string;
  options: Record<Id, string>;
  chosen: NoInfer<Id> | null;
  onChange: (chosen: NoInfer<Id>) => void;
};

/** Radio buttons in one row. */
export function Segments<Id extends string>({ label, options, chosen, onChange }: Props<Id>) {
  return (
    <div class="segments" role="radiogroup" aria-label={label}>
      {(Object.keys(options) as Id[]).map((id) => (
        <label key={id}>
          <input type="radio" name={label} checked={id === chosen} onChange={() => onChange(id)} />
          {options[id]}
        </label>
      ))}
    </div>
  );
}
