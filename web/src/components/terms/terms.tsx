import { TERMS, type Term } from '../../rules/statistical-terms';
import { Facts } from '../../ui/facts';

const LIST = new Intl.ListFormat('en-GB');

/** Goes below a plot, a table or a menu that uses these terms, and unfolds what they mean. */
export function Terms({ of }: { of: Term[] }) {
  if (of.length === 0) return null;
  return (
    <details>
      <summary>
        What {of.length > 1 ? 'do' : 'does'} {LIST.format(of)} mean?
      </summary>
      <Facts facts={Object.fromEntries(of.map((term) => [term, TERMS[term]]))} />
    </details>
  );
}
