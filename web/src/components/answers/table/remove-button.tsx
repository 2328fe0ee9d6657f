type Props = {
  name: string;
  /** In a table, the arrow keys reach the button and Tab skips it. */
  isInTable?: boolean;
  onClick: () => unknown;
};

export function RemoveButton({ name, isInTable, onClick }: Props) {
  const label = `Remove “${name}”`;
  return (
    <button
      type="button"
      class="quiet remove"
      tabIndex={isInTable ? -1 : 0}
      aria-label={label}
      title={label}
      onClick={onClick}
    >
      ×
    </button>
  );
}
