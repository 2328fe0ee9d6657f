/** Named statistics. One without a text is left out. */
export function Facts({ facts }: { facts: Record<string, string | false | undefined> }) {
  return (
    <dl class="analysis-facts">
      {Object.entries(facts)
        .filter(([, text]) => text)
        .map(([name, text]) => (
          <>
            <dt>{name}</dt>
            <dd>{text}</dd>
          </>
        ))}
    </dl>
  );
}
