type Props = { label: string; isOn: boolean; disabled?: boolean; onChange: (isOn: boolean) => void };

export function Switch({ label, isOn, disabled, onChange }: Props) {
  return (
    <input
      type="checkbox"
      role="switch"
      aria-label={label}
      checked={isOn}
      disabled={disabled}
      onChange={() => onChange(!isOn)}
    />
  );
}
