const LEVELS = ['veryLow', 'low', 'moderate', 'high'];

/** GRADE's four circles. They are decoration: the level stands beside them. */
export function Pips({ certainty }: { certainty?: string }) {
  return (
    <span class="pips" aria-hidden>
      {LEVELS.map((_, at) => (
        <i class={at <= LEVELS.indexOf(certainty!) ? 'on' : undefined} />
      ))}
    </span>
  );
}
